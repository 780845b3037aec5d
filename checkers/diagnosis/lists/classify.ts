// Diagnoses an invalid list-append history: proposes assumptions, and checks the edited history.

import type { Anomaly } from '../../checker.ts';
import { attempt, Stopped } from '../../elle/limit.ts';
import { MODELS } from '../../elle/model-table.ts';
import type { OrderNeeded } from '../../elle/models.ts';
import type { Demands, TransactionReport } from '../../elle/report.ts';
import { opIndex, type TransactionTable } from '../../elle/transactions.ts';
import { groupBy } from '../../group-by.ts';
import type { Classification, DiagnosisBudget } from '../classifier.ts';
import { idOfHypotheses } from '../hypotheses.ts';
import { assumptionsOf } from './assumptions.ts';
import { type Assumption, edited } from './edits.ts';
import { lineageOf } from './lineage.ts';
import { Observations } from './observations.ts';
import { staleSnapshots } from './stale-snapshots.ts';
import { suspectKeys } from './suspect-keys.ts';

/** No hypothesis explains these, even if an edit removes the transactions that show them. */
const INEXPLICABLE: ReadonlySet<string> = new Set([
  'garbage-read',
  'future-read',
  'internal',
  'internal-order',
  'G1b',
  'G1c',
]);

type Found = Pick<TransactionReport, 'anomalies' | 'counts'>;

export interface InvalidLists extends Found {
  readonly table: TransactionTable;
  readonly demands: Demands;
  /** The checker, with the options of the original check. */
  check(table: TransactionTable): TransactionReport;
}

/** Assumptions, and the result of the check under them. */
interface Trial extends Found {
  readonly assumptions: readonly Assumption[];
}

type Recheck = (assumptions: readonly Assumption[]) => Trial;

export function classifyLists(invalid: InvalidLists, budget: DiagnosisBudget): Classification {
  const trial = attempt(() => explain(invalid, budget));
  if (trial instanceof Stopped) return { occurrences: [], rest: invalid.anomalies };
  // A partial commit leaves its transaction in the history, so the new check decides on its anomalies.
  const { table } = invalid;
  const partial = new Set(
    trial.assumptions
      .flatMap(({ edits }) => edits)
      .flatMap((edit) => (edit.kind === 'omit' ? opIndex(table, table.mops.txn[edit.mop]!) : [])),
  );
  const kept = invalid.anomalies.filter(
    ({ kind, ops }) => INEXPLICABLE.has(kind) && !ops.some((op) => partial.has(op)),
  );
  return {
    occurrences: trial.assumptions.map(({ edits: _, ...occurrence }) => occurrence),
    rest: [...new Set([...kept, ...trial.anomalies])],
  };
}

function explain(invalid: InvalidLists, budget: DiagnosisBudget): Trial {
  const { table, anomalies, counts, demands } = invalid;
  const recheck: Recheck = (assumptions) => {
    if (assumptions.length === 0) return { assumptions, anomalies, counts };
    if (!budget.spend(table.history.length)) throw new Stopped();
    const report = invalid.check(edited(table, assumptions));
    if (report.verdict === 'unknown') throw new Stopped();
    return { assumptions, anomalies: report.anomalies, counts: report.counts };
  };
  const seen = new Observations(table, budget);
  const isStrict = demands.models.includes('strict-serializable');
  const lists = suspectKeys(table)
    .flatMap((key) => seen.observe(key) ?? [])
    .map(lineageOf);
  let trial = recheck(assumptionsOf(seen, lists, orderOf(demands)));
  // An isolation anomaly is a cycle in which every transaction seems to depend on the first one.
  if (trial.anomalies.length > 0 && trial.anomalies.every(isAboutOrder)) {
    const more = staleSnapshots(
      table,
      edited(table, trial.assumptions),
      demands.forbidden.has('G2-item'),
    );
    if (more.length > 0) trial = recheck([...trial.assumptions, ...more]);
  }
  return withoutSkewedReads(isStrict ? trial : withoutAllowed(trial, recheck));
}

/** A stale read that is part of an isolation anomaly, such as read skew, is no second finding. */
function withoutSkewedReads(trial: Trial): Trial {
  const isSkewed = ({ hypotheses, ops }: Assumption): boolean =>
    hypotheses.includes('stale-read') &&
    trial.anomalies.some((anomaly) => ops.every((op) => anomaly.ops.includes(op)));
  return { ...trial, assumptions: trial.assumptions.filter((one) => !isSkewed(one)) };
}

/** `Demands.order` omits the session models, whose checkers need no dependency graph. */
function orderOf({ order, models }: Demands): OrderNeeded {
  const orders = [order, ...models.map((model) => MODELS[model].order)];
  return (['realtime', 'process'] as const).find((one) => orders.includes(one)) ?? 'none';
}

function isAboutOrder({ kind }: Anomaly): boolean {
  return kind.endsWith('-realtime') || kind.endsWith('-process');
}

/** A weaker model allows some of what was assumed. Keeps the hypotheses that remove an anomaly. */
function withoutAllowed(all: Trial, recheck: Recheck): Trial {
  const groups = groupBy(all.assumptions, ({ hypotheses }) => idOfHypotheses(hypotheses));
  const needed: Assumption[][] = [];
  let trial = all;
  for (const [id, group] of groups) {
    const without = recheck(
      trial.assumptions.filter((one) => idOfHypotheses(one.hypotheses) !== id),
    );
    const remaining = new Set(trial.anomalies.map(identityOf));
    const removed = without.anomalies.filter((one) => !remaining.has(identityOf(one)));
    const witnesses = new Set(removed.flatMap(({ ops }) => ops));
    // The first occurrence is shown to the user, so it must be one that the model forbids.
    const share = ({ ops }: Assumption): number =>
      ops.filter((op) => witnesses.has(op)).length / ops.length;
    // A report describes only the first anomalies of each kind.
    const isSameCount = without.anomalies.every(
      ({ kind }) => without.counts[kind] === trial.counts[kind],
    );
    if (removed.length === 0 && isSameCount) trial = without;
    else needed.push(group.toSorted((a, b) => share(b) - share(a)));
  }
  return { ...trial, assumptions: needed.flat() };
}

function identityOf({ kind, ops }: Anomaly): string {
  return `${kind} ${ops.join()}`;
}
