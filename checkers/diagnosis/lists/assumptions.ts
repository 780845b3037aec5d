// Proposes an assumption for every anomaly of some keys that a hypothesis can explain.

import type { OrderNeeded } from '../../elle/models.ts';
import { divergenceOf, splitsOf } from './divergence.ts';
import type { Assumption } from './edits.ts';
import { refusedWrites, repeatedWrites } from './extra-writes.ts';
import { badlyIsolated } from './isolation.ts';
import type { Lineage } from './lineage.ts';
import { absencesOf, lostWrites } from './lost-writes.ts';
import type { Append, Observations } from './observations.ts';
import { partialCommits } from './partial-commits.ts';
import { staleReads } from './stale-reads.ts';

export function assumptionsOf(
  seen: Observations,
  lists: readonly Lineage[],
  order: OrderNeeded,
): Assumption[] {
  const { table } = seen;
  const divergences = lists.map((list) => divergenceOf(seen, list));
  const explained = new Set(divergences.flatMap((one) => [...one.explained]));
  const absences = lists
    .flatMap((list) => absencesOf(seen, list, order === 'realtime'))
    .filter(({ append }) => !explained.has(append));
  const partial = partialCommits(seen, lists, explained);
  const excluded = new Set([...badlyIsolated(seen, lists, absences), ...partial.transactions]);
  const losses = absences.filter(({ isLost }) => isLost);
  const lost = new Set(losses.map(({ append }) => append.txn));
  const isGone = (append: Append): boolean =>
    partial.transactions.has(append.txn)
      ? partial.omitted.has(append)
      : lost.has(append.txn) || excluded.has(append.txn);
  const splits = lists
    .filter((_, at) => divergences[at]!.assumptions.length > 0)
    .flatMap((list) => splitsOf(seen, list));
  return [
    ...divergences.flatMap(({ assumptions }) => assumptions),
    ...partial.assumptions,
    ...lostWrites(
      table,
      losses.filter(({ append }) => !excluded.has(append.txn)),
      'append',
    ),
    ...lists.flatMap((list) => [
      ...repeatedWrites(table, list),
      ...refusedWrites(table, list, excluded),
      ...(order === 'none' ? [] : staleReads(seen, list, isGone, splits)),
    ]),
  ].sort((a, b) => a.ops.at(-1)! - b.ops.at(-1)!);
}
