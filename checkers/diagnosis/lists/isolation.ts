// Recognises the missing appends that are anomalies of isolation or atomicity, and not of durability.

import { FAIL } from '../../elle/transactions.ts';
import { groupBy } from '../../group-by.ts';
import type { Lineage } from './lineage.ts';
import type { Absence } from './lost-writes.ts';
import type { Observations } from './observations.ts';

/** The transactions that no hypothesis may erase or commit, so that their anomalies keep their names. */
export function badlyIsolated(
  seen: Observations,
  lists: readonly Lineage[],
  absences: readonly Absence[],
): ReadonlySet<number> {
  const found = new Set<number>();
  if (!seen.hasTransactions) return found;
  const absent = new Set(absences.map(({ append }) => append));
  const lost = new Set(absences.filter(({ isLost }) => isLost).map(({ append }) => append.txn));
  const appends = lists.flatMap((list) => list.appends);
  for (const [txn, own] of groupBy(appends, (append) => append.txn)) {
    const kept = own.filter((append) => append.lastRead !== undefined && !absent.has(append));
    if (seen.table.outcome[txn] === FAIL) {
      // An aborted transaction that is not visible after its end was a dirty read.
      const lasts = kept.some(({ lastRead, completed }) => lastRead!.invoked > completed);
      if (!lasts || lost.has(txn)) found.add(txn);
    } else if (lost.has(txn) && kept.length > 0) found.add(txn);
  }
  for (const list of lists) for (const txn of lostUpdates(seen, list, lost)) found.add(txn);
  return found;
}

/** Lost transactions that read and updated the same state as a concurrent one that survived. */
export function lostUpdates(
  seen: Observations,
  list: Lineage,
  lost: ReadonlySet<number>,
): number[] {
  const writers = new Set(list.appends.map(({ txn }) => txn));
  const updates = list.reads.filter(
    ({ txn, mop }) => writers.has(txn) && seen.table.mops.previous[mop] === -1,
  );
  return [...groupBy(updates, ({ state }) => state).values()].flatMap((rivals) => {
    const winners = rivals.filter(({ txn }) => !lost.has(txn));
    const losers = rivals.filter(({ txn }) => lost.has(txn));
    seen.spend(winners.length * losers.length);
    return losers
      .filter((a) => winners.some((b) => a.invoked < b.completed && b.invoked < a.completed))
      .map(({ txn }) => txn);
  });
}
