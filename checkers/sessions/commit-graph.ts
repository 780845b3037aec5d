// What must commit before what, as a graph over the transactions, and its shortest way back to
// where it began. A total order exists exactly if there is none.

import { int32Column } from '../elle/large-columns.ts';
import { type Dependencies, INITIAL } from './dependencies.ts';
import { type Successors, shortCycle } from './short-cycle.ts';

/** Who read from whom: of each writer its reads, and the transactions that made them. */
export interface ReadersOf extends Successors {
  /** Numbers of the reads, in the order of `to`. */
  readonly read: Int32Array;
}

/** Without `numbered` the numbers of the reads are left out. */
export function readersOf(
  { count, readStart, readWriter }: Dependencies,
  numbered: boolean,
): ReadersOf {
  const start = int32Column(count + 1);
  countEach(readWriter, start.subarray(1));
  for (let txn = 0; txn < count; txn += 1) start[txn + 1]! += start[txn]!;
  const place = start.slice();
  const to = int32Column(start[count]!);
  const read = int32Column(numbered ? start[count]! : 0);
  for (let txn = 0; txn < count; txn += 1) {
    for (let one = readStart[txn]!; one < readStart[txn + 1]!; one += 1) {
      const writer = readWriter[one]!;
      if (writer === INITIAL) continue;
      const slot = place[writer]!;
      place[writer] = slot + 1;
      to[slot] = txn;
      if (numbered) read[slot] = one;
    }
  }
  return { start, to, read };
}

/**
 * A cycle in the union of `next` (one successor or -1 for each node) and the layers, as nodes in
 * their order, or undefined. Takes away what nothing comes before, again and again; of a correct
 * history nothing is left then, and no search is needed. One step of the cycle may stand for several
 * steps of `next`.
 */
export function findCycle(
  next: Int32Array,
  layers: readonly Successors[],
): readonly number[] | undefined {
  const count = next.length;
  const waysIn = int32Column(count);
  countEach(next, waysIn);
  for (const { to } of layers) countEach(to, waysIn);
  const free = int32Column(count);
  let freeCount = 0;
  for (let node = 0; node < count; node += 1) {
    if (waysIn[node] !== 0) continue;
    free[freeCount] = node;
    freeCount += 1;
  }
  for (let done = 0; done < freeCount; done += 1) {
    const node = free[done]!;
    const after = next[node]!;
    if (after >= 0) {
      waysIn[after]! -= 1;
      if (waysIn[after] === 0) {
        free[freeCount] = after;
        freeCount += 1;
      }
    }
    for (let layer = 0; layer < layers.length; layer += 1) {
      const { start, to } = layers[layer]!;
      for (let edge = start[node]!; edge < start[node + 1]!; edge += 1) {
        const other = to[edge]!;
        waysIn[other]! -= 1;
        if (waysIn[other] !== 0) continue;
        free[freeCount] = other;
        freeCount += 1;
      }
    }
  }
  return freeCount === count ? undefined : shortCycle({ waysIn, next, layers });
}

/** Adds to `counts` how often each node occurs. Negative numbers are not nodes. */
function countEach(nodes: Int32Array, counts: Int32Array): void {
  for (let i = 0; i < nodes.length; i += 1) if (nodes[i]! >= 0) counts[nodes[i]!]! += 1;
}

/** Whose numbers, from start[n] up to start[n + 1], hold the one that is given; by bisection. */
export function ownerOf(start: Int32Array, number: number): number {
  let low = 0;
  let high = start.length - 2;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (start[middle + 1]! <= number) low = middle + 1;
    else high = middle;
  }
  return low;
}
