// The search for a serial order stalls near the first anomaly. The transactions around that point
// usually contradict each other by themselves, which is much cheaper to show than for the whole history.

import { mopsOf } from './excerpt.ts';
import { READ } from './micro-ops.ts';
import { readsFrom } from './register-graph.ts';
import { FAIL, OK, type TransactionTable } from './transactions.ts';

/**
 * The transactions that completed within `radius` of `stalled`. For each key that they write, also
 * the last reader of a version that is no newer, because it may be stale.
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
  return [...near, ...lastReaders.values()];
}

/**
 * Without real time, only chains of reads show that a read is stale: one from its writer to another
 * writer of the key, and one from there to the reader. Returns those of the oldest value that `reader`
 * read, or nothing.
 */
export function staleReadChain(table: TransactionTable, reader: number): number[] {
  const { mops } = table;
  const [stale] = mopsOf(table, reader)
    .map((mop) => mops.writes.get(mops.key[mop]!, mops.code[mop]!))
    .filter((write) => write >= 0)
    .sort((a, b) => a - b);
  if (stale === undefined) return [];
  const { start, to } = readsFrom(table).adjacency(table.count);
  const overwrites = new Uint8Array(table.count);
  for (let mop = 0; mop < mops.count; mop += 1) {
    if (mops.kind[mop] !== READ && mops.key[mop] === mops.key[stale])
      overwrites[mops.txn[mop]!] = 1;
  }
  // A state is twice a transaction, plus one if the path to it has passed an overwriter.
  const origin = 2 * mops.txn[stale]!;
  overwrites[origin >> 1] = 0;
  const parent = new Int32Array(2 * table.count).fill(-1);
  const open = [origin];
  for (const state of open) {
    const txn = state >> 1;
    for (let edge = start[txn]!; edge < start[txn + 1]!; edge += 1) {
      const next = 2 * to[edge]! + ((state & 1) | overwrites[txn]!);
      if (next === origin || parent[next]! >= 0) continue;
      parent[next] = state;
      open.push(next);
    }
  }
  if (parent[2 * reader + 1]! < 0) return [];
  const chain = new Set<number>();
  for (let state = 2 * reader + 1; state >= 0; state = parent[state]!) chain.add(state >> 1);
  return [...chain];
}
