// Read committed and read atomic: which writers of a key must have committed before the one that
// was read. After Møldrup and Pavlogiannis, "AWDIT: An Optimal Weak Database Isolation Tester"
// (PLDI 2025).
//
//   T1: w x 1        T2: w x 2, w y 2        T3: r y 2, r x 1
//
// T3 knew of T2, which wrote x, and yet read x from T1: T2 committed before T1. So for each pair
// of a writer and a reader of it the keys are wanted that the one wrote and the other read. The
// smaller of the two sets is gone through, which bounds the work by n^1.5 for n operations: of
// writers with more than √n keys there are at most √n.

import { int32Column } from '../elle/large-columns.ts';
import type { ReadersOf } from './commit-graph.ts';
import { type Dependencies, INITIAL } from './dependencies.ts';
import type { Obligations } from './obligations.ts';
import { ReadLookup } from './read-lookup.ts';

/**
 * To look a key up takes about as long as to look at so many reads one by one, which lie side by
 * side in memory.
 */
const LOOKUP_COST = 64;

/**
 * Adds, for every transaction that was read from, what follows from its readers. With `later`, only
 * what was read after it counts, as read committed has it.
 */
export function addSharedKeys(
  dependencies: Dependencies,
  readers: ReadersOf,
  later: boolean,
  obligations: Obligations,
): void {
  const { count, keyCount, readStart, readKey, readWriter, writeStart, writeKey } = dependencies;
  let lookup: ReadLookup | undefined;
  /** Per key, and per transaction: of which writer the loop below has noted that it is before. */
  const writtenBy = int32Column(keyCount).fill(-1);
  const obliged = int32Column(count).fill(-1);
  const oblige = (writer: number, read: number): void => {
    const other = readWriter[read]!;
    if (other === writer) return;
    if (other !== INITIAL) {
      if (obliged[other] === writer) return;
      obliged[other] = writer;
    }
    obligations.add(writer, other, read);
  };
  for (let writer = 0; writer < count; writer += 1) {
    const from = readers.start[writer]!;
    const to = readers.start[writer + 1]!;
    const firstWrite = writeStart[writer]!;
    const lastWrite = writeStart[writer + 1]!;
    if (from === to) continue;
    for (let write = firstWrite; write < lastWrite; write += 1)
      writtenBy[writeKey[write]!] = writer;
    let latest = -1;
    for (let edge = from; edge < to; edge += 1) {
      const reader = readers.to[edge]!;
      // Its first read of this writer is the one that counts.
      if (reader === latest) continue;
      latest = reader;
      const first = later ? readers.read[edge]! + 1 : readStart[reader]!;
      const end = readStart[reader + 1]!;
      if (end - first <= LOOKUP_COST * (lastWrite - firstWrite)) {
        for (let read = first; read < end; read += 1) {
          if (writtenBy[readKey[read]!] === writer) oblige(writer, read);
        }
        continue;
      }
      lookup ??= new ReadLookup(dependencies, LOOKUP_COST);
      for (let write = firstWrite; write < lastWrite; write += 1) {
        const read = lookup.next(reader, writeKey[write]!, first, writer);
        if (read >= 0) oblige(writer, read);
      }
    }
  }
}
