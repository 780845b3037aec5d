// The steps of a register check, cheapest first: a serial order, single reads, dependency cycles, and
// the search for a version order. Reports under several assumptions share the steps that need none.

import { canBeOrdered } from './components.ts';
import { findCycles } from './cycles.ts';
import { excerpt, withSources } from './excerpt.ts';
import { explainCycle } from './explain.ts';
import { Findings } from './findings.ts';
import { keepingViolations } from './guard.ts';
import { withCertainKind } from './half-done.ts';
import { isLong, type Pulse, withAllowance } from './limit.ts';
import { READ } from './micro-ops.ts';
import { MODELS } from './model-table.ts';
import type { Model, OrderNeeded } from './models.ts';
import { orderGraph } from './order-graph.ts';
import { registerExplainer } from './register-explain.ts';
import { readsFrom, registerGraph, registerVersionOrder } from './register-graph.ts';
import type { RegisterCheckOptions } from './register-options.ts';
import { type RegisterAssumptions, registerOrders } from './register-orders.ts';
import { registerProblem } from './register-problem.ts';
import {
  checkRegisterInternal,
  checkRegisterReads,
  checkRegisterUpdates,
} from './register-reads.ts';
import { staleReadChain, suspectsAround } from './register-suspects.ts';
import { type RegisterVersions, registerVersions } from './register-versions.ts';
import { type Demands, judge, type TransactionReport } from './report.ts';
import { isPlainlySerial } from './serial-order.ts';
import type { CheckPart } from './standing.ts';
import { type TimeOrder, timeOrder } from './time-pairs.ts';
import { OK, type TransactionTable, vacuous } from './transactions.ts';
import { Verdicts } from './verdicts.ts';

export interface RegisterCheck {
  readonly table: TransactionTable;
  readonly demands: Demands;
  readonly options: RegisterCheckOptions;
  /** Whether every read can have seen one write only. */
  readonly isTraceable: boolean;
  readonly initialCode: number | undefined;
  readonly pulse: Pulse;
  readonly checkPart: CheckPart;
  readonly isPart: boolean;
}

export interface Inferred {
  readonly findings: Findings;
  readonly dependencies: number;
  /** Whether the dependency graph was built and has no cycle. */
  readonly isAcyclic?: boolean;
}

/** How far from a stall of the serial search a contradiction is sought, in transactions. */
const RADII = [8, 64] as const;
/** For each transaction of the excerpt. */
const EXCERPT_ALLOWANCE = 1_000;

export class RegisterAnalysis {
  readonly demands: Demands;
  /** The anomalies that need no dependency graph. */
  readonly ofReads: Inferred;
  readonly #check: RegisterCheck;
  readonly #isSerial: boolean;
  #stalled: number | undefined;
  #versions: RegisterVersions | undefined;

  constructor(check: RegisterCheck) {
    const { table, options, isTraceable, initialCode, pulse } = check;
    const findings = new Findings();
    this.#check = check;
    this.demands = check.demands;
    this.ofReads = { findings, dependencies: countReads(table) };
    this.#isSerial =
      isTraceable &&
      options.transactionOrder === undefined &&
      isPlainlySerial(table, pulse, (stalled) => {
        // The general search is the better one for an excerpt that stalls.
        if (check.isPart) return true;
        this.#stalled = stalled;
        return this.#nearbyViolation('strict-serializable') !== undefined;
      });
    if (this.#isSerial) return;
    checkRegisterInternal(table, findings);
    checkRegisterReads(table, options.unwrittenReads === 'allowed', findings, initialCode);
    if (isTraceable) checkRegisterUpdates(table, findings);
  }

  /** Whether further anomalies are not worth another pass over the history. */
  isEnough(findings: Findings): boolean {
    const { table, options, demands } = this.#check;
    return options.requiredOnly === true && isLong(table) && findings.hasAny(demands.forbidden);
  }

  /** Adds Elle's cycles to the anomalies of single reads. */
  infer(assumptions: RegisterAssumptions): Inferred {
    const { table, demands, options, isTraceable, pulse } = this.#check;
    const findings = this.ofReads.findings.copy();
    const withoutGraph = { ...this.ofReads, findings };
    if (this.#isSerial || !isTraceable || this.isEnough(findings)) return withoutGraph;
    const inferred = keepingViolations(findings, demands, (): Inferred => {
      pulse();
      this.#versions ??= registerVersions(table);
      const versions = this.#versions;
      const order = registerOrders(table, versions, assumptions, findings, pulse);
      if (this.isEnough(findings)) return withoutGraph;
      pulse();
      const edges = registerGraph(table, versions, order);
      const explain = registerExplainer(table, versions, order);
      const isAcyclic = findCycles(table, edges, orderGraph(table, demands.order), {
        pulse,
        realTimeEdges: options.realTimeEdges,
        decisive: demands.forbidden,
        versions: registerVersionOrder(table, versions, order),
        onCycle(found) {
          const cycle = demands.models.length > 0 ? withCertainKind(table, found) : found;
          findings.add(cycle.kind, () => explainCycle(table, cycle, explain));
        },
      });
      return { findings, dependencies: edges.count, isAcyclic };
    });
    return inferred ?? withoutGraph;
  }

  verdicts({ findings }: Inferred): Verdicts {
    const { table, initialCode, isTraceable, pulse, checkPart } = this.#check;
    const orders = new Map<OrderNeeded, TimeOrder>();
    return new Verdicts(
      {
        ...{ table, kind: 'rw-register', pulse, initialCode },
        proven: this.#isSerial ? 'realtime' : undefined,
        checkPart: isTraceable ? checkPart : undefined,
        quickProof: ({ condition, order }) =>
          condition === 'read-committed' &&
          canBeOrdered(readsFrom(table), orderGraph(table, order)),
        quickViolation: (model) => this.#nearbyViolation(model),
        problem(counting, order) {
          const time = orders.get(order) ?? timeOrder(table, order);
          orders.set(order, time);
          return registerProblem(table, time, { counting, initialCode });
        },
      },
      findings,
    );
  }

  /** Without `verdicts`, only the inferred anomalies count. */
  report(
    { findings, dependencies }: Inferred,
    demands: Demands,
    verdicts?: Verdicts,
  ): TransactionReport {
    const { table } = this.#check;
    const statistics = {
      transactions: table.count,
      microOperations: table.mops.count,
      dependencies,
      ignoredOperations: table.ignoredCount,
    };
    return judge(findings, demands, demands.order, vacuous(table), statistics, verdicts);
  }

  *#suspects(stalled: number, model: Model): Generator<readonly number[]> {
    const { table } = this.#check;
    for (const radius of RADII) {
      const txns = suspectsAround(table, stalled, radius);
      yield withSources(table, txns);
      if (MODELS[model].order === 'realtime') continue;
      yield staleReadChain(
        table,
        txns.reduce((a, b) => Math.max(a, b)),
      );
    }
  }

  #nearbyViolation(model: Model): readonly number[] | undefined {
    const { table, pulse, checkPart } = this.#check;
    if (this.#stalled === undefined || !isLong(table)) return undefined;
    for (const txns of this.#suspects(this.#stalled, model)) {
      if (isLong({ count: txns.length })) continue;
      const limit = withAllowance(pulse, EXCERPT_ALLOWANCE * txns.length);
      const [anomaly] = checkPart(excerpt(table, txns), { consistency: [model] }, limit).anomalies;
      if (anomaly !== undefined) return anomaly.ops;
    }
    return undefined;
  }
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
