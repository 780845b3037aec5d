// Offers the diagnosis of an invalid history of register transactions.

import type { Events } from '../../src/history/events.ts';
import type { CheckResult } from '../checker.ts';
import { withClassifier } from '../diagnosis/classifier.ts';
import type { RegisterCheckOptions } from './register-options.ts';
import { checkResult, type TransactionReport } from './report.ts';

export function checkDiagnosably(
  check: (history: Events, options: RegisterCheckOptions) => TransactionReport,
  history: Events,
  options: RegisterCheckOptions,
): CheckResult {
  const report = check(history, options);
  return withClassifier(checkResult(report), async (budget) => {
    const { classifyRegisterTransactions } = await import(
      '../diagnosis/register-transactions/classify.ts'
    );
    const recheck = (edited: Events): TransactionReport =>
      check(edited, {
        ...options,
        everyModel: false,
        budget: { ...budget, timeMsMax: budget.deadline - budget.now() },
      });
    return classifyRegisterTransactions({ history, options, report, check: recheck }, budget);
  });
}
