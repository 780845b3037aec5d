// The search for a serial order stalls near the first anomaly. The transactions around that point
// usually contradict each other by themselves, which is much cheaper to show than for the whole history.

import { mopsOf, withSources } from './excerpt.ts';
import { READ } from './micro-ops.ts';
import { FAIL, OK, type TransactionTable } from './transactions.ts';

/**
 * The transactions that completed within `radius` of `stalled`. For each key that they write, also
 * the last reader of a version that is no newer, because it may be stale. And the sources of all.
 */
export function suspectsAround(table: TransactionTable, stalled: number, radius: number): number[] {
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
  return withSources(table, [...near, ...lastReaders.values()]);
}
