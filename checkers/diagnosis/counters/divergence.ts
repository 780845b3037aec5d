// Finds the nodes whose final count is wrong and differs from that of another node.

import { groupBy } from '../../group-by.ts';
import type { Occurrence } from '../classifier.ts';
import { occurrenceOf } from '../occurrence.ts';
import { coexisted, finalStates, isMarkedFinal } from '../replica-reads.ts';
import { allows, type Count, describeCount, excessOf, mayLackAdds, needs } from './counts.ts';

export interface Divergence {
  readonly occurrence: Occurrence;
  /** The node's reads since it last agreed with the others. */
  readonly reads: readonly Count[];
}

export function divergences(counts: readonly Count[]): readonly Divergence[] {
  const states = finalStates(counts);
  const best = nearestToBounds(states);
  if (best === undefined) return [];
  const byReplica = groupBy(counts, ({ replica }) => replica);
  return states.flatMap((last) => {
    const sign = Math.sign(excessOf(last));
    if (sign === 0 || last.value === best.value) return [];
    const own = byReplica.get(last.replica) as readonly Count[];
    const shared = Math.max(0, needs(best, sign));
    const reads = own.slice(own.findLastIndex((read) => allows(read, sign) <= shared) + 1);
    const wrong = reads.filter((read) => needs(read, sign) > shared);
    return wrong.length === 0 ? [] : { occurrence: diverged(wrong, best), reads };
  });
}

export function nearestToBounds(counts: readonly Count[]): Count | undefined {
  return counts.toSorted((a, b) => Math.abs(excessOf(b)) - Math.abs(excessOf(a))).at(-1);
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
    `${describeCount(last)}, and the last read of ${other.replica} returned ${other.value}`,
    [(wrong[0] as Count).ended, other.ended, last.ended],
  );
}
