// Isolation of list-append transactions, from what they read. Counterpart: elle.list-append;
// Kingsbury and Alvaro, "Elle: Inferring Isolation Anomalies from Experimental Observations" (VLDB
// 2020).

import type { Events } from '../../src/history/events.ts';
import { acceptsEvents } from '../accepts-events.ts';
import type { Checker } from '../checker.ts';
import { withWindows } from '../windows/windowed-check.ts';
import { appendExplainer } from './append-explain.ts';
import { appendGraph } from './append-graph.ts';
import { checkAppendInternal } from './append-internal.ts';
import { appendOrders } from './append-orders.ts';
import { appendProblem } from './append-problem.ts';
import { checkAppendReads } from './append-reads.ts';
import { checkDirtyUpdates, checkLostUpdates } from './append-updates.ts';
import { inEffectiveOrder } from './buffered-writes.ts';
import { withContradictions, withFewestSessions, withKeysExplained } from './contradiction.ts';
import { findCycles } from './cycles.ts';
import { explainCycle } from './explain.ts';
import { Findings } from './findings.ts';
import { guarded } from './guard.ts';
import { type Doubt, doubtOf, saysMore, toldByCompleted, withCertainKind } from './half-done.ts';
import { orderGraph } from './order-graph.ts';
import { type JudgeTable, judgeRepeated } from './repeated-elements.ts';
import {
  checkResult,
  type Demands,
  demandsOf,
  judge,
  type TransactionCheckOptions,
  type TransactionReport,
} from './report.ts';
import { judgeSessionsAlone } from './sessions-alone.ts';
import { timeOrder } from './time-pairs.ts';
import {
  INFO,
  readTransactions,
  repeatedValue,
  type TransactionTable,
  vacuous,
} from './transactions.ts';
import { type Case, NO_VERSION_ORDER, Verdicts } from './verdicts.ts';
import { judgesOf } from './why/judges.ts';
import { listAppendWindows } from './windows/check-windows.ts';
import { OnlineListAppend } from './windows/online.ts';

/**
 * Checks a history of list-append transactions: `txn` operations whose value is a list of
 * `['append', key, value]` and `['r', key, list | null]`.
 *
 * Time is linear in the number of elements read. If a value was appended to a key more than once,
 * every assignment of reads to those appends is tried. A malformed history gives `unknown`. An
 * unknown model or anomaly name throws RangeError.
 */
export function checkListAppend(
  recorded: Events,
  options: TransactionCheckOptions = {},
): TransactionReport {
  const history = inEffectiveOrder(recorded, options);
  const report = judgeLists(history, options);
  if (report.verdict !== 'invalid') return report;
  const { anomalies: _, everyModel: _every, ...others } = options;
  const judges = judgesOf(options.budget, (part, how) => judgeLists(part, { ...others, ...how }));
  const told = withContradictions(report.anomalies, NO_VERSION_ORDER, history, judges);
  const { models } = demandsOf(options);
  const fewest = withFewestSessions(told, history, models, judges);
  return { ...report, anomalies: withKeysExplained(fewest, history, judges) };
}

function judgeLists(history: Events, options: TransactionCheckOptions): TransactionReport {
  const demands = demandsOf(options);
  return guarded(options.budget, (pulse, isOver) => {
    const table = readTransactions(history, 'list-append');
    pulse();
    const doubt = doubtOf(table);
    const judged: JudgeTable = (one, demanded) =>
      judgeTable(one, { ...options, demanded, doubt, pulse, isOver });
    const isRepeated = repeatedValue(table) !== undefined;
    return isRepeated
      ? judgeRepeated(table, demands, judged, pulse, isOver)
      : judged(table, demands);
  });
}

interface Check extends TransactionCheckOptions {
  readonly demanded: Demands;
  readonly doubt: Doubt | undefined;
  readonly pulse: () => void;
  readonly isOver: () => boolean;
}

/** Judges a history in which every value was appended to a key only once. */
function judgeTable(table: TransactionTable, check: Check): TransactionReport {
  const { demanded, doubt, pulse, isOver } = check;
  const alone = judgeSessionsAlone(table, 'list-append', demanded.models, check, pulse);
  if (alone !== undefined) return alone;
  const orders = appendOrders(table);
  const findings = new Findings();
  checkAppendInternal(table, orders, findings);
  checkAppendReads(table, orders, findings, doubt);
  checkLostUpdates(table, orders, findings);
  checkDirtyUpdates(table, orders, findings);
  pulse();
  const { edges, isComplete } = appendGraph(table, orders);
  const order = orderGraph(table, demanded.order);
  const explain = appendExplainer(table, orders);
  const cycles = findCycles(table, edges, order, pulse, check.realTimeEdges);
  // Without any cycle, every order that fits the dependencies is a serial one.
  const isProven =
    isComplete && order.isWhole && cycles.length === 0 && findings.kinds().length === 0;
  // Then read-uncommitted is decided by lists of its own, and not by the cycles that these show.
  const isHalfTold = demanded.models.length > 0 && (doubt !== undefined || saysMore(table, orders));
  for (const found of cycles) {
    if (isHalfTold && found.kind.startsWith('G0')) continue;
    const cycle = demanded.models.length > 0 ? withCertainKind(table, found) : found;
    findings.add(cycle.kind, () => explainCycle(table, cycle, explain));
  }
  const judged: Case = {
    ...{ table, kind: 'list-append', pulse, isOver, doubt: doubt?.why },
    proven: isProven ? demanded.order : undefined,
    problem: (counting, order) => {
      const time = timeOrder(table, order);
      if (counting !== 'overwritten' || !(isHalfTold || table.outcome.includes(INFO))) {
        return appendProblem(table, orders, time, counting);
      }
      const told = toldByCompleted(table);
      return appendProblem(told, appendOrders(told), time, counting);
    },
  };
  const statistics = {
    transactions: table.count,
    microOperations: table.mops.count,
    dependencies: edges.count,
    ignoredOperations: table.ignoredCount,
  };
  const verdicts = new Verdicts(judged, findings);
  return judge(findings, demanded, demanded.order, vacuous(table), statistics, verdicts);
}

/** Wraps `checkListAppend` as a `Checker`. */
export function listAppendChecker(options: TransactionCheckOptions = {}): Checker {
  demandsOf(options);
  const checker: Checker = {
    name: 'list-append',
    promise: 'transactions are isolated as the consistency model requires',
    check: acceptsEvents((history, budget) =>
      checkResult(checkListAppend(history, { budget, ...options })),
    ),
    online: () => new OnlineListAppend(checkListAppend, options),
  };
  return withWindows(checker, listAppendWindows(checkListAppend, options));
}
