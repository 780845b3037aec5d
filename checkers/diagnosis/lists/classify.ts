// Diagnoses an invalid list-append history: proposes assumptions, and checks the edited history.

import type { Anomaly } from '../../checker.ts';
import { attempt, Stopped } from '../../elle/limit.ts';
import type { Demands, TransactionReport } from '../../elle/report.ts';
import type { TransactionTable } from '../../elle/transactions.ts';
import { groupBy } from '../../group-by.ts';
import type { Classification, DiagnosisBudget } from '../classifier.ts';
import { idOfHypotheses } from '../hypotheses.ts';
import { assumptionsOf } from './assumptions.ts';
import { type Assumption, edited } from './edits.ts';
import { lineageOf } from './lineage.ts';
import { Observations } from './observations.ts';

/** No hypothesis explains these, even if an edit removes the transactions that show them. */
const INEXPLICABLE: ReadonlySet<string> = new Set([
  'garbage-read',
  'future-read',
  'internal',
  'internal-order',
  'G1b',
  'G1c',
]);

export interface InvalidLists {
  readonly table: TransactionTable;
  readonly anomalies: readonly Anomaly[];
  readonly demands: Demands;
  /** The checker, with the options of the original check. */
  check(table: TransactionTable): TransactionReport;
}

/** Assumptions, and the result of the check under them. */
interface Trial {
  readonly assumptions: readonly Assumption[];
  readonly anomalies: readonly Anomaly[];
}

type Recheck = (assumptions: readonly Assumption[]) => Trial;

export function classifyLists(invalid: InvalidLists, budget: DiagnosisBudget): Classification {
  const trial = attempt(() => explain(invalid, budget));
  if (trial instanceof Stopped) return { occurrences: [], rest: invalid.anomalies };
  const kept = invalid.anomalies.filter(({ kind }) => INEXPLICABLE.has(kind));
  return {
    occurrences: trial.assumptions.map(({ edits: _, ...occurrence }) => occurrence),
    rest: [...new Set([...kept, ...trial.anomalies])],
  };
}

function explain(invalid: InvalidLists, budget: DiagnosisBudget): Trial {
  const { table, anomalies, demands } = invalid;
  const recheck: Recheck = (assumptions) => {
    if (assumptions.length === 0) return { assumptions, anomalies };
    if (!budget.spend(table.history.length)) throw new Stopped();
    const report = invalid.check(
      edited(
        table,
        assumptions.flatMap(({ edits }) => edits),
      ),
    );
    if (report.verdict === 'unknown') throw new Stopped();
    return { assumptions, anomalies: report.anomalies };
  };
  const seen = new Observations(table, budget);
  const lists = table.mops.keys.flatMap((_, key) => seen.observe(key) ?? []).map(lineageOf);
  const trial = recheck(assumptionsOf(seen, lists, demands.order));
  return demands.models.includes('strict-serializable') ? trial : withoutAllowed(trial, recheck);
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
    if (removed.length === 0) trial = without;
    else needed.push(group.toSorted((a, b) => share(b) - share(a)));
  }
  return { ...trial, assumptions: needed.flat() };
}

function identityOf({ kind, ops }: Anomaly): string {
  return `${kind} ${ops.join()}`;
}
