// The search for a serial order stalls near the first anomaly. The transactions around that point
// usually contradict each other by themselves, which is much cheaper to show than for the whole history.

import { mopsOf, withSources } from './excerpt.ts';
import { READ } from './micro-ops.ts';
import { FAIL, OK, type TransactionTable } from './transactions.ts';

/**
 * The transactions that completed within `radius` of `stalled`. For each key that they write, also
 * the last reader of a version that is no newer, because it may be stale. And the sources of all.
 * Without real time, only a chain of reads can show that a reader is late; `withChains` adds those.
 */
export function suspectsAround(
  table: TransactionTable,
  stalled: number,
  radius: number,
  withChains: boolean,
): number[] {
  const { mops, outcome, firstMop } = table;
  const end = Math.min(table.count, stalled + radius + 1);
  const near: number[] = [];
  const isWritten = new Uint8Array(mops.keys.length);
  for (let txn = Math.max(0, stalled - radius); txn < end; txn += 1) {
    if (outcome[txn] === FAIL) continue;
    near.push(txn);
    for (const mop of mopsOf(table, txn))
      if (mops.kind[mop] !== READ) isWritten[mops.key[mop]!] = 1;
  }
  const lastReaders = new Map<number, number>();
  for (let mop = firstMop[end]!; mop < mops.count; mop += 1) {
    const key = mops.key[mop]!;
    if (isWritten[key] === 0 || mops.kind[mop] !== READ || outcome[mops.txn[mop]!] !== OK) continue;
    if (mops.writes.get(key, mops.code[mop]!) < firstMop[end]!)
      lastReaders.set(key, mops.txn[mop]!);
  }
  const readers = [...lastReaders.values()];
  const chains =
    withChains && readers.length > 0
      ? chainsOfReads(
          table,
          near,
          readers.reduce((a, b) => Math.max(a, b)),
        )
      : [];
  return [...new Set([...withSources(table, [...near, ...readers]), ...chains])];
}

/** The transactions on a shortest wr path from each of the ascending `writers` to `reader`. */
function chainsOfReads(
  table: TransactionTable,
  writers: readonly number[],
  reader: number,
): Set<number> {
  const { mops, outcome, firstMop } = table;
  const readBy = new Int32Array(table.count).fill(-1);
  readBy[reader] = reader;
  const open = [reader];
  for (const txn of open) {
    if (outcome[txn] !== OK || txn < writers[0]!) continue;
    for (let mop = firstMop[txn]!; mop < firstMop[txn + 1]!; mop += 1) {
      const write = mops.kind[mop] === READ ? mops.writes.get(mops.key[mop]!, mops.code[mop]!) : -1;
      if (write < 0 || readBy[mops.txn[write]!]! >= 0) continue;
      readBy[mops.txn[write]!] = txn;
      open.push(mops.txn[write]!);
    }
  }
  const chains = new Set<number>();
  for (const writer of writers) {
    for (let txn = readBy[writer]!; txn >= 0 && !chains.has(txn); txn = readBy[txn]!)
      chains.add(txn);
  }
  return chains;
}
