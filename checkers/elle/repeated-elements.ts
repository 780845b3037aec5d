// Judges lists to which some element was appended several times: a model holds if it does for one
// way to say whose append each element was, and is refuted if it is for every way.

import { Findings } from './findings.ts';
import { attempt, isLong, isOver, type Pulse, Stopped, withAllowance } from './limit.ts';
import { type Model, modelNames } from './models.ts';
import { type Demands, demandsOf, judge, type TransactionReport } from './report.ts';
import { countRepeated, separateElements } from './separate-elements.ts';
import type { Deciding, ModelStanding } from './standing.ts';
import { repeatedValue, type TransactionTable, vacuous } from './transactions.ts';
import { NO_VERSION_ORDER } from './verdicts.ts';

/**
 * Their number grows exponentially with the repeated elements, and each needs a full check. A model
 * that is still open after this many stays undecided.
 */
const WAYS_MAX = 1024;

/** The allowance for the models that are not required, in a short history. */
const RANKING_WORK = 50_000_000;

/** Judges a table in which elements are unique. */
export type JudgeTable = (
  table: TransactionTable,
  demands: Demands,
  pulse: Pulse,
) => TransactionReport;

export function judgeRepeated(
  table: TransactionTable,
  demands: Demands,
  judgeTable: JudgeTable,
  pulse: Pulse,
): TransactionReport {
  const [only, ...others] = [...firstTwo(separateElements(table, pulse))];
  if (others.length === 0) return judgeTable(only!, demands, pulse);
  const ways = () => separateElements(table, pulse);
  const statistics = {
    transactions: table.count,
    microOperations: table.mops.count,
    ignoredOperations: table.ignoredCount,
  };
  if (demands.models.length === 0) {
    const findings = inAllWays(ways(), (way) => judgeTable(way, demands, pulse));
    const reason = findings === undefined ? vacuous(table) : repeatedValue(table);
    return judge(findings ?? new Findings(), demands, demands.order, reason, statistics);
  }
  const verdicts = new RepeatedVerdicts(table, ways, judgeTable, pulse);
  return judge(new Findings(), demands, demands.order, vacuous(table), statistics, verdicts);
}

/** What is found in any way; undefined if one of them has nothing that is forbidden. */
function inAllWays(
  ways: Iterable<TransactionTable>,
  judgeTable: (way: TransactionTable) => TransactionReport,
): Findings | undefined {
  const reports: TransactionReport[] = [];
  for (const way of ways) {
    if (reports.length === WAYS_MAX) return new Findings();
    const report = judgeTable(way);
    if (report.verdict === 'valid') return undefined;
    reports.push(report);
  }
  const findings = new Findings();
  for (const { kind, ...finding } of reports[0]!.anomalies) {
    const isCommon = reports.every(({ counts }) => counts[kind] !== undefined);
    if (isCommon) findings.add(kind, () => finding);
  }
  return findings;
}

function* firstTwo<T>(all: Iterable<T>): Generator<T> {
  let count = 0;
  for (const one of all) {
    yield one;
    count += 1;
    if (count === 2) return;
  }
}

class RepeatedVerdicts implements Deciding {
  readonly decisive = new Set<string>();
  readonly refuted: Model[] = [];
  readonly #table: TransactionTable;
  readonly #ways: () => Iterable<TransactionTable>;
  readonly #judge: JudgeTable;
  readonly #pulse: Pulse;
  #known = new Map<Model, ModelStanding>();

  constructor(
    table: TransactionTable,
    ways: () => Iterable<TransactionTable>,
    judgeTable: JudgeTable,
    pulse: Pulse,
  ) {
    this.#table = table;
    this.#ways = ways;
    this.#judge = judgeTable;
    this.#pulse = pulse;
  }

  rank(): void {
    const limit = withAllowance(this.#pulse, isLong(this.#table) ? 0 : RANKING_WORK);
    const stop = attempt(() => {
      limit(this.#table.count);
      this.decide(modelNames, undefined, limit);
    });
    if (!(stop instanceof Stopped)) return;
    for (const { model, standing } of this.standings()) {
      if (standing === 'undecided') this.#known.set(model, { model, standing, why: stop.message });
    }
  }

  decide(
    wanted: readonly Model[],
    findings: Findings | undefined,
    pulse: Pulse = this.#pulse,
  ): void {
    const known = new Map<Model, ModelStanding>();
    const ops = new Map<Model, Set<number>>();
    let open = wanted;
    let count = 0;
    for (const way of this.#ways()) {
      if (count === WAYS_MAX || (count > 0 && isOver(pulse))) {
        this.#giveUp(known, count);
        break;
      }
      count += 1;
      const report = this.#judge(way, demandsFor(open), pulse);
      for (const standing of report.standings) {
        known.set(standing.model, better(known.get(standing.model), standing));
      }
      for (const model of open) {
        const blamed = ops.get(model) ?? new Set();
        ops.set(model, blamed);
        for (const anomaly of report.anomalies) for (const op of anomaly.ops) blamed.add(op);
      }
      open = wanted.filter((model) => known.get(model)?.standing !== 'holds');
      if (open.length > 0) continue;
      // An assignment that was not tried may satisfy the other models.
      for (const [model, { standing }] of known) if (standing === 'refuted') known.delete(model);
      break;
    }
    for (const [model, standing] of known) {
      const before = this.#known.get(model)?.standing ?? 'undecided';
      if (before === 'undecided') this.#known.set(model, standing);
    }
    if (findings === undefined) return;
    for (const model of wanted) {
      if (known.get(model)?.standing === 'refuted') this.#refute(model, ops.get(model)!, findings);
    }
  }

  standings(): readonly ModelStanding[] {
    return modelNames.map(
      (model) =>
        this.#known.get(model) ?? { model, standing: 'undecided', why: 'it was not requested' },
    );
  }

  #giveUp(known: Map<Model, ModelStanding>, count: number): void {
    const why =
      `reads contain elements that were appended more than once (${countRepeated(this.#table)}), and ` +
      `the search for their writers stopped at attempt ${count}`;
    for (const [model, { standing }] of known) {
      if (standing !== 'holds') known.set(model, { model, standing: 'undecided', why });
    }
  }

  #refute(model: Model, ops: ReadonlySet<number>, findings: Findings): void {
    this.decisive.add(NO_VERSION_ORDER);
    this.refuted.push(model);
    findings.add(NO_VERSION_ORDER, () => ({
      summary: `The reads violate ${model}, whichever transactions appended the repeated elements.`,
      ops: [...ops],
      details: { model },
    }));
  }
}

function demandsFor(models: readonly Model[]): Demands {
  return demandsOf({ consistency: models });
}

/** What one more way to explain a history says of a model. */
function better(before: ModelStanding | undefined, now: ModelStanding): ModelStanding {
  if (before === undefined || now.standing === 'holds') return now;
  if (before.standing !== 'refuted') return before;
  if (now.standing !== 'refuted') return now;
  return before.by === now.by ? before : { ...before, by: NO_VERSION_ORDER };
}
