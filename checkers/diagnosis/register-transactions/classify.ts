// Diagnoses an invalid history of register transactions: proposes assumptions, and checks the edited
// history. Partial commits come first, because their missing writes also look stale or lost.

import type { Events } from '../../../src/history/events.ts';
import type { History } from '../../../src/history/types.ts';
import { inEffectiveOrder } from '../../elle/buffered-writes.ts';
import { attempt, Stopped } from '../../elle/limit.ts';
import type { RegisterCheckOptions } from '../../elle/register-options.ts';
import { takeAsInitial } from '../../elle/register-reads.ts';
import { demandsOf, type TransactionReport } from '../../elle/report.ts';
import { opIndex, readTransactions, type TransactionTable } from '../../elle/transactions.ts';
import type { Classification, DiagnosisBudget, Occurrence } from '../classifier.ts';
import type { Assumption, Edit } from '../lists/edits.ts';
import { Observations } from '../lists/observations.ts';
import { type Found, INEXPLICABLE, orderOf, recheckOf, withoutAllowed } from '../lists/trials.ts';
import { assumptionsOf } from './assumptions.ts';
import { edited } from './edits.ts';
import { partialCommits } from './partial-commits.ts';
import type { RegisterAssumption } from './stale-reads.ts';
import { staleSnapshots } from './stale-snapshots.ts';
import { observeRegisters } from './versions.ts';

export interface InvalidRegisters {
  readonly history: Events;
  readonly options: RegisterCheckOptions;
  readonly report: Found;
  /** The checker, with the options of the original check. */
  check(history: History): TransactionReport;
}

export function classifyRegisterTransactions(
  invalid: InvalidRegisters,
  budget: DiagnosisBudget,
): Classification {
  const { history, options, report } = invalid;
  const undecided = { occurrences: [], rest: report.anomalies };
  if (!budget.spend(history.length)) return undecided;
  const table = tableOf(inEffectiveOrder(history, options), options);
  const partial = partialCommits(table);
  if (partial.length === 0) return classifyOthers(table, invalid, budget);
  if (!budget.spend(history.length)) return undecided;
  const repaired = edited(table, editsOf(partial));
  const remaining = invalid.check(repaired);
  if (remaining.verdict === 'unknown') return undecided;
  const alone = { occurrences: partial.map(withoutEdits), rest: remaining.anomalies };
  if (remaining.verdict === 'valid' || !hasKindsOf(report.anomalies, alone.rest)) return alone;
  const others = classifyOthers(
    tableOf(repaired, options),
    { ...invalid, report: remaining },
    budget,
  );
  // Entries for the remaining signatures accept these, without those of the partial commits.
  if (!hasKindsOf(alone.rest, others.rest)) return alone;
  const kinds = [...new Set(alone.rest.map(({ kind }) => kind))];
  return {
    occurrences: [...alone.occurrences, ...others.occurrences.map((one) => ({ ...one, kinds }))],
    rest: others.rest,
  };
}

function classifyOthers(
  table: TransactionTable,
  { options, report, check }: InvalidRegisters,
  budget: DiagnosisBudget,
): Classification {
  const demands = demandsOf(options);
  const recheck = recheckOf(report, table.history.length, budget, (assumptions) =>
    check(edited(table, editsOf(assumptions))),
  );
  const trial = attempt(() => {
    const seen = new Observations(table, budget);
    const all = observeRegisters(seen);
    const first = recheck(assumptionsOf(seen, all, demands));
    const more =
      orderOf(demands) === 'none' ? undefined : staleSnapshots(table, all, first.anomalies);
    const second = more && attempt(() => recheck([...first.assumptions, more]));
    // So broad an assumption counts only if it makes the history valid.
    const isValid =
      second !== undefined && !(second instanceof Stopped) && second.anomalies.length === 0;
    return withoutAllowed(isValid ? second : first, demands, recheck);
  });
  if (trial instanceof Stopped) return { occurrences: [], rest: report.anomalies };
  // A reader that is anomalous even at an earlier time was not merely stale.
  const anomalous = new Set(
    trial.anomalies.flatMap(({ kind, ops }) => (isInexplicable(kind) ? [] : ops)),
  );
  const isConfirmed = ({ edits, isGuess }: RegisterAssumption): boolean =>
    isGuess
      ? anomalous.size === 0
      : !edits.some((edit) => edit.kind === 'backdate' && anomalous.has(opIndex(table, edit.txn)));
  const erased = new Set(
    editsOf(trial.assumptions).flatMap((edit) =>
      edit.kind === 'erase' ? opIndex(table, edit.txn) : [],
    ),
  );
  const kept = report.anomalies.filter(
    ({ kind, ops }) =>
      isInexplicable(kind) || (INEXPLICABLE.has(kind) && ops.some((op) => erased.has(op))),
  );
  return {
    occurrences: trial.assumptions.filter(isConfirmed).map(withoutEdits),
    rest: [...new Set([...kept, ...trial.anomalies])],
  };
}

/** A stale read can cause a G1c of registers, because reads decide the order of their versions. */
function isInexplicable(kind: string): boolean {
  return kind !== 'G1c' && INEXPLICABLE.has(kind);
}

function tableOf(history: Events, { initialValue = null }: RegisterCheckOptions): TransactionTable {
  const table = readTransactions(history, 'rw-register');
  takeAsInitial(table, initialValue);
  return table;
}

function hasKindsOf(all: Classification['rest'], some: Classification['rest']): boolean {
  return some.every(({ kind }) => all.some((anomaly) => anomaly.kind === kind));
}

function editsOf(assumptions: readonly Assumption[]): readonly Edit[] {
  return assumptions.flatMap(({ edits }) => edits);
}

function withoutEdits({ edits: _, isGuess: __, ...occurrence }: RegisterAssumption): Occurrence {
  return occurrence;
}
