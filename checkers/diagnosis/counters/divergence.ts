// Finds the nodes whose final count differs from that of the others.

import { groupBy } from '../../group-by.ts';
import type { Occurrence } from '../classifier.ts';
import { occurrenceOf } from '../occurrence.ts';
import { coexisted, finalStates, isMarkedFinal } from '../replica-reads.ts';
import { type Count, excessOf, mayLackAdds } from './counts.ts';

export interface Divergence {
  readonly occurrence: Occurrence;
  /** The node's final count minus that of the others. */
  readonly distance: number;
}

/** By replica. Indeterminate additions can keep both final counts within their bounds. */
export function divergences(counts: readonly Count[]): ReadonlyMap<string, Divergence> {
  const states = finalStates(counts);
  const best = mostCredible(states);
  const byReplica = groupBy(counts, ({ replica }) => replica);
  const found = new Map<string, Divergence>();
  for (const last of states) {
    if (best === undefined || last.value === best.value) continue;
    const own = byReplica.get(last.replica) as readonly Count[];
    const same = own.slice(own.findLastIndex(({ value }) => value !== last.value) + 1);
    // An indeterminate addition may have taken effect after this read.
    if (same.length === 1 && last.began.index < best.ended.index && excessOf(last) === 0) continue;
    found.set(last.replica, {
      occurrence: diverged(same, best),
      distance: last.value - best.value,
    });
  }
  return found;
}

/** An exactly right count, or else that of most replicas, or else the nearest to its bounds. */
export function mostCredible(counts: readonly Count[]): Count | undefined {
  const byValue = groupBy(counts, ({ value }) => value);
  const votes = ({ value }: Count): number => byValue.get(value)?.length ?? 0;
  const error = (count: Count): number => Math.abs(excessOf(count));
  const isCorrect = (count: Count): number =>
    Number(error(count) === 0 && count.lower === count.upper);
  return counts
    .toSorted((a, b) => isCorrect(a) - isCorrect(b) || votes(a) - votes(b) || error(b) - error(a))
    .at(-1);
}

/** `wrong` are the last reads of one replica. */
export function diverged(wrong: readonly Count[], other: Count): Occurrence {
  const last = wrong.at(-1) as Count;
  const isBehind = mayLackAdds(last, Math.sign(last.value - other.value));
  const mayHaveChanged = !coexisted(wrong, other);
  return occurrenceOf(
    {
      'diverged-nodes': `${last.replica} and ${other.replica} see diverging states`,
      'lost-write': mayHaveChanged && isBehind && 'additions were lost at the end',
      'write-applied-twice': mayHaveChanged && !isBehind && 'additions were repeated at the end',
      'stale-read': isBehind && wrong.length === 1 && !isMarkedFinal(last) && 'a read was stale',
    },
    `the last read of ${last.replica} returned ${last.value}, and that of ${other.replica} returned ${other.value}`,
    [(wrong[0] as Count).ended, other.ended, last.ended],
  );
}
