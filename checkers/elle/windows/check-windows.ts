// Checks a long list-append history in windows. They decide strict serializability
// (append-window.ts). Weaker models allow cycles that span any length of time, so windows can refute
// such a model, but prove it only if the history is strictly serializable.

import type { RecordedHistory } from '../../../src/history/recorded-history.ts';
import type { History } from '../../../src/history/types.ts';
import { eventLoopTurn } from '../../linearizable/check.ts';
import { KeyIndex } from '../../windows/key-index.ts';
import {
  FAILED_WINDOWS_MAX,
  NeedsWholeHistory,
  type WindowBudget,
  type WindowedCheck,
} from '../../windows/windowed-check.ts';
import { type Model, modelNamed } from '../models.ts';
import {
  checkResult,
  demandsOf,
  type TransactionCheckOptions,
  type TransactionReport,
  undecided,
} from '../report.ts';
import type { AppendWindow } from './append-window.ts';
import { chooseWindows } from './choose-windows.ts';
import { mergeViolations } from './merge-violations.ts';
import { checkCompletion, keysOf, microOpsOf } from './projection.ts';

export type CheckLists = (history: History, options: TransactionCheckOptions) => TransactionReport;

const STRICT = modelNamed('strict-serializable') as Model;
/** How often a window is widened so that its anomalies quote whole transactions. */
const WIDENINGS_MAX = 3;

export function listAppendWindows(
  check: CheckLists,
  options: TransactionCheckOptions,
): WindowedCheck {
  const { bufferedWrites = false } = options;
  const isComplete = demandsOf(options).models.includes(STRICT);
  return {
    isComplete,
    async check(history, budget) {
      const requested = (window: History) => check(window, { budget, ...options });
      const strict = (window: History) =>
        check(window, { budget, bufferedWrites, consistency: [STRICT] });
      return checkResult(
        await checkWindows(history, budget, requested, isComplete ? null : strict),
      );
    },
  };
}

type CheckWindow = (window: History) => TransactionReport;

/** `strict` is null if `requested` includes strict serializability. */
async function checkWindows(
  history: RecordedHistory,
  budget: WindowBudget,
  requested: CheckWindow,
  strict: CheckWindow | null,
): Promise<TransactionReport> {
  const { index, statistics, lastWrite } = indexTransactions(history, budget);
  const violations: TransactionReport[] = [];
  const reasons: string[] = [];
  let valid: TransactionReport | null = null;
  let isStrict = true;
  try {
    for (const window of chooseWindows(history, index, budget.windowEvents, lastWrite)) {
      const events = window.history();
      if (!events.some(({ type }) => type === 'ok')) continue;
      const report = requested(events);
      statistics.dependencies += report.statistics['dependencies'] ?? 0;
      if (report.verdict === 'invalid') violations.push(explained(window, report, requested));
      else if (report.verdict === 'unknown') reasons.push(report.reason);
      else {
        valid = report;
        isStrict &&= strict === null || strict(events).verdict === 'valid';
      }
      if (violations.length + reasons.length >= FAILED_WINDOWS_MAX) break;
      await eventLoopTurn();
    }
  } catch (error) {
    // A violation stands even if a later window cannot be checked.
    if (!(error instanceof NeedsWholeHistory) || violations.length === 0) throw error;
  }
  if (violations.length > 0) return mergeViolations(violations, statistics);
  if (reasons[0] !== undefined) return undecided(reasons[0], statistics);
  if (valid === null) throw new NeedsWholeHistory('no transaction on any key committed');
  if (isStrict) return { ...valid, statistics };
  throw new NeedsWholeHistory(
    'no window has a violation, but the history is not strictly serializable, so a cycle may span several windows',
  );
}

interface Indexed {
  readonly index: KeyIndex;
  readonly statistics: { dependencies: number };
  readonly lastWrite: number;
}

function indexTransactions(history: RecordedHistory, budget: WindowBudget): Indexed {
  const statistics = { transactions: 0, microOperations: 0, dependencies: 0, ignoredOperations: 0 };
  let lastWrite = -1;
  const index = new KeyIndex(history, keysOf, budget, (operation) => {
    checkCompletion(operation);
    const { began, ended } = operation;
    const mops = microOpsOf(began);
    if (mops.some(([name]) => name !== 'r'))
      lastWrite = Math.max(lastWrite, (ended ?? began).index);
    statistics.microOperations += mops.length;
    if (began.f === 'txn') statistics.transactions++;
    else statistics.ignoredOperations += ended === null ? 1 : 2;
  });
  return { index, statistics, lastWrite };
}

/** A projection omits micro-operations, which would confuse the reader of an explanation. */
function explained(
  window: AppendWindow,
  found: TransactionReport,
  check: CheckWindow,
): TransactionReport {
  let report = found;
  for (let round = 0; round < WIDENINGS_MAX; round++) {
    const ops = report.anomalies.flatMap((anomaly) => anomaly.ops);
    if (window.isComplete(ops)) return report;
    window.complete(ops);
    const wider = check(window.history());
    if (wider.verdict !== 'invalid') return report;
    report = wider;
    const anomalies = report.anomalies.filter((anomaly) => window.isComplete(anomaly.ops));
    if (anomalies.length > 0) return { ...report, anomalies };
  }
  return report;
}
