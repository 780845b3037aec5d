// Isolation of transactions on read–write registers. Counterpart: elle.rw-register.
//
// Registers tell less than lists: a read shows one value and nothing of what was there before. How
// much can be concluded depends on what may be assumed of the order of versions
// (RegisterAssumptions).

import type { Json } from '../../src/base/json.ts';
import type { Events } from '../../src/history/events.ts';
import { acceptsEvents } from '../accepts-events.ts';
import type { Checker } from '../checker.ts';
import { inEffectiveOrder } from './buffered-writes.ts';
import {
  withContradictions,
  withFewestSessions,
  withKeysExplained,
  withVersionsExplained,
} from './contradiction.ts';
import { findCycles } from './cycles.ts';
import { explainCycle } from './explain.ts';
import { Findings } from './findings.ts';
import { guarded } from './guard.ts';
import { withCertainKind } from './half-done.ts';
import { READ } from './micro-ops.ts';
import type { OrderNeeded } from './models.ts';
import { orderGraph } from './order-graph.ts';
import { registerExplainer } from './register-explain.ts';
import { registerGraph } from './register-graph.ts';
import { type RegisterAssumptions, registerOrders } from './register-orders.ts';
import { type CountingReads, registerProblem } from './register-problem.ts';
import {
  checkRegisterInternal,
  checkRegisterReads,
  checkRegisterUpdates,
  takeAsInitial,
} from './register-reads.ts';
import { registerVersions } from './register-versions.ts';
import {
  checkResult,
  type Demands,
  demandsOf,
  judge,
  type TransactionCheckOptions,
  type TransactionReport,
} from './report.ts';
import { isPlainlySerial } from './serial-order.ts';
import { judgeSessionsAlone } from './sessions-alone.ts';
import { type TimeOrder, timeOrder } from './time-pairs.ts';
import {
  OK,
  readTransactions,
  repeatedValue,
  type TransactionTable,
  vacuous,
} from './transactions.ts';
import { type Case, NO_VERSION_ORDER, Verdicts } from './verdicts.ts';
import { proveWeakModels } from './weak-proof.ts';
import { type Judges, judgesOf } from './why/judges.ts';

/** The required guarantees and the allowed assumptions for register transactions. */
export interface RegisterCheckOptions extends TransactionCheckOptions, RegisterAssumptions {
  /** The value, besides null, of every register before its first write. It may also be written. */
  readonly initialValue?: Json;
  /**
   * By default, reading a value that was never written is the anomaly `garbage-read`. Use `allowed`
   * if the registers had values before the history began.
   */
  readonly unwrittenReads?: 'anomaly' | 'allowed';
  /**
   * Allows a `valid` report to omit stronger models, allowed anomalies and some statistics. Read
   * committed and read atomic are then checked several times faster. The verdict is the same.
   */
  readonly requiredOnly?: boolean;
}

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
  const history = inEffectiveOrder(recorded, options);
  const report = judgeRegisters(history, options, true);
  if (report.verdict !== 'invalid') return report;
  const { anomalies: _, everyModel: _every, ...others } = options;
  const judges: Judges = {
    ...judgesOf(options.budget, (part, how) => judgeRegisters(part, { ...others, ...how }, true)),
    initialValue: options.initialValue ?? null,
  };
  const told = withContradictions(report.anomalies, NO_VERSION_ORDER, history, judges);
  const { models } = demandsOf(options);
  const [model] = models;
  const versions = model === undefined ? told : withVersionsExplained(told, history, model, judges);
  const fewest = withFewestSessions(versions, history, models, judges);
  return { ...report, anomalies: withKeysExplained(fewest, history, judges) };
}

/** `isDecided` is false where only what Elle's inference finds is wanted. */
export function judgeRegisters(
  history: Events,
  options: RegisterCheckOptions,
  isDecided: boolean,
): TransactionReport {
  const demands = demandsOf(options);
  return guarded(options.budget, (pulse, isOver) => {
    const table = readTransactions(history, 'rw-register');
    pulse();
    const initialCode = takeAsInitial(table, options.initialValue ?? null);
    const alone = judgeSessionsAlone(table, 'rw-register', demands.models, options, pulse);
    if (alone !== undefined) return alone;
    const isTraceable = repeatedValue(table) === undefined && initialCode === undefined;
    if (isDecided && isTraceable && needsOnlyModels(options)) {
      const proven = proveWeakModels(table, demands.models, pulse);
      if (proven !== undefined) return proven;
    }
    const isProven =
      isDecided &&
      isTraceable &&
      options.transactionOrder === undefined &&
      isPlainlySerial(table, isOver);
    const findings = new Findings();
    const dependencies = isProven
      ? countReads(table)
      : inferRegisters(table, { demands, options, isTraceable, initialCode, pulse }, findings);
    const orders = new Map<OrderNeeded, TimeOrder>();
    const problem = (counting: CountingReads, order: OrderNeeded) => {
      const time = orders.get(order) ?? timeOrder(table, order);
      orders.set(order, time);
      return registerProblem(table, time, { counting, initialCode });
    };
    const judged: Case = {
      ...{ table, kind: 'rw-register', pulse, isOver, problem },
      proven: isProven ? 'realtime' : undefined,
    };
    const verdicts = isDecided ? new Verdicts(judged, findings) : undefined;
    const statistics = {
      transactions: table.count,
      microOperations: table.mops.count,
      dependencies,
      ignoredOperations: table.ignoredCount,
    };
    return judge(findings, demands, demands.order, vacuous(table), statistics, verdicts);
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

interface Inference {
  readonly demands: Demands;
  readonly options: RegisterCheckOptions;
  /** Whether every read can have seen one write only. */
  readonly isTraceable: boolean;
  readonly initialCode: number | undefined;
  readonly pulse: () => void;
}

/** Adds what single reads and Elle's cycles show; returns how many dependencies were found. */
function inferRegisters(
  table: TransactionTable,
  { demands, options, isTraceable, initialCode, pulse }: Inference,
  findings: Findings,
): number {
  checkRegisterInternal(table, findings);
  checkRegisterReads(table, options.unwrittenReads === 'allowed', findings, initialCode);
  // Whom a read depends on is open then, and with it the order of versions.
  if (!isTraceable) return countReads(table);
  checkRegisterUpdates(table, findings);
  pulse();
  const versions = registerVersions(table);
  const versionOrder = registerOrders(table, versions, options, findings);
  pulse();
  const edges = registerGraph(table, versions, versionOrder);
  const order = orderGraph(table, demands.order);
  const explain = registerExplainer(table, versions, versionOrder);
  for (const found of findCycles(table, edges, order, pulse, options.realTimeEdges)) {
    const cycle = demands.models.length > 0 ? withCertainKind(table, found) : found;
    findings.add(cycle.kind, () => explainCycle(table, cycle, explain));
  }
  return edges.count;
}

/** Reads that tell something of other transactions. */
function countReads({ mops, outcome }: TransactionTable): number {
  let count = 0;
  for (let mop = 0; mop < mops.count; mop += 1) {
    if (mops.kind[mop] === READ && mops.previous[mop]! < 0 && outcome[mops.txn[mop]!] === OK) {
      count += 1;
    }
  }
  return count;
}

/** Wraps `checkRwRegister` as a `Checker`. */
export function rwRegisterChecker(options: RegisterCheckOptions = {}): Checker {
  demandsOf(options);
  return {
    name: 'rw-register',
    needsCompleteRun: false,
    promise: 'transactions are isolated as the consistency model requires',
    check: acceptsEvents((history, budget) =>
      checkResult(checkRwRegister(history, { budget, ...options })),
    ),
  };
}
