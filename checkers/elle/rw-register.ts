// Isolation of transactions on read–write registers. Counterpart: elle.rw-register.
//
// Registers tell less than lists: a read shows one value and nothing of what was there before. How
// much can be concluded depends on what may be assumed of the order of versions
// (RegisterAssumptions).

import type { Events } from '../../src/history/events.ts';
import { acceptsEvents } from '../accepts-events.ts';
import type { Checker } from '../checker.ts';
import { inEffectiveOrder } from './buffered-writes.ts';
import { explained } from './contradiction.ts';
import { guarded } from './guard.ts';
import { type Pulse, pulseOf } from './limit.ts';
import { RegisterAnalysis } from './register-analysis.ts';
import { checkDiagnosably } from './register-diagnosis.ts';
import type { RegisterCheckOptions } from './register-options.ts';
import type { RegisterAssumptions } from './register-orders.ts';
import { takeAsInitial } from './register-reads.ts';
import { type Demands, demandsOf, type TransactionReport } from './report.ts';
import { judgeSessionsAlone } from './sessions-alone.ts';
import type { CheckPart } from './standing.ts';
import { readTransactions, repeatedValue } from './transactions.ts';
import { proveWeakModels } from './weak-proof.ts';
import { judgesOf } from './why/judges.ts';

export type { RegisterCheckOptions };

/**
 * Checks a history of register transactions: `txn` operations whose value is a list of
 * `['w', key, value]` and `['r', key, value | null]`, where null is the initial state.
 *
 * If several transactions write the same value to a key, a read may have seen any of them. A
 * malformed history gives `unknown`. An unknown model or anomaly name throws RangeError.
 */
export function checkRwRegister(
  recorded: Events,
  options: RegisterCheckOptions = {},
): TransactionReport {
  return checkRegisters(recorded, options, reportAssuming);
}

/** Makes the report, if no quick check has decided. */
type Conclude = (analysis: RegisterAnalysis, assumptions: RegisterAssumptions) => TransactionReport;

export function checkRegisters(
  recorded: Events,
  options: RegisterCheckOptions,
  conclude: Conclude,
): TransactionReport {
  const pulse = pulseOf(options.budget);
  return judgeRegisters(inEffectiveOrder(recorded, options), options, {
    pulse,
    conclude,
    isPart: false,
  });
}

const reportAssuming: Conclude = (analysis, assumptions) => {
  const inferred = analysis.infer(assumptions);
  return analysis.report(inferred, analysis.demands, analysis.verdicts(inferred));
};

interface Mode {
  readonly pulse: Pulse;
  readonly conclude: Conclude;
  readonly isPart: boolean;
}

function judgeRegisters(
  history: Events,
  options: RegisterCheckOptions,
  { pulse, conclude, isPart }: Mode,
): TransactionReport {
  const asked = demandsOf(options);
  const { initialValue = null, unwrittenReads = 'anomaly' } = options;
  const checkPart: CheckPart = (part, how, limit) =>
    judgeRegisters(
      part,
      { initialValue, unwrittenReads, ...how },
      { pulse: limit, conclude: reportAssuming, isPart: true },
    );
  return guarded(() => {
    const table = readTransactions(history, 'rw-register');
    pulse();
    const judges = { ...judgesOf({ table, kind: 'rw-register', pulse }, checkPart), initialValue };
    const demands: Demands = isPart
      ? asked
      : { ...asked, explain: (found) => explained(found, asked.models, judges) };
    const initialCode = takeAsInitial(table, initialValue);
    const alone = judgeSessionsAlone(
      table,
      'rw-register',
      demands.models,
      options,
      pulse,
      initialCode,
    );
    if (alone !== undefined)
      return { ...alone, anomalies: demands.explain?.(alone.anomalies) ?? alone.anomalies };
    const isTraceable = repeatedValue(table) === undefined && initialCode === undefined;
    if (isTraceable && needsOnlyModels(options)) {
      const proven = proveWeakModels(table, demands.models, pulse);
      if (proven !== undefined) return proven;
    }
    const check = { table, demands, options, isTraceable, initialCode, pulse, checkPart, isPart };
    return conclude(new RegisterAnalysis(check), options);
  });
}

/** Of the assumptions, a commit order satisfies only that writes follow reads. */
function needsOnlyModels(options: RegisterCheckOptions): boolean {
  return (
    options.requiredOnly === true &&
    options.everyModel !== true &&
    options.anomalies === undefined &&
    options.transactionOrder === undefined &&
    options.sequentialKeys !== true &&
    options.linearizableKeys !== true
  );
}

/** Wraps `checkRwRegister` as a `Checker`. */
export function rwRegisterChecker(options: RegisterCheckOptions = {}): Checker {
  demandsOf(options);
  return {
    name: 'rw-register',
    needsCompleteRun: false,
    promise: 'transactions are isolated as the consistency model requires',
    check: acceptsEvents((history, budget) =>
      checkDiagnosably(checkRwRegister, history, { budget, ...options }),
    ),
  };
}
