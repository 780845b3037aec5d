// What is to be decided of lists, in integers. What was read shows most of the order of versions;
// open is only in which order those appends came that nobody saw.

import { type AppendOrders, happenedIn, sharedLengths } from './append-orders.ts';
import { INITIAL, type Pairs, type Problem } from './decide/problem.ts';
import { WRITE } from './micro-ops.ts';
import type { CountingReads } from './register-problem.ts';
import type { TimeOrder } from './time-pairs.ts';
import { FAIL, type TransactionTable } from './transactions.ts';

/** Must not be asked where values repeat, or where reads show what has no place in any order. */
export function appendProblem(
  table: TransactionTable,
  orders: AppendOrders,
  { nodeCount, pairs }: TimeOrder,
  counting: CountingReads,
): Problem {
  const writes = lastAppends(table, orders);
  const happened = happenedIn(table, orders);
  const shared = sharedLengths(table, orders);
  const torn = tornTransaction(table, orders, shared);
  return {
    count: table.count,
    happened,
    keyCount: table.mops.keys.length,
    writeStart: writes.writeStart,
    writeTxn: writes.writeTxn,
    writeKey: writes.writeKey,
    isPlaced: writes.isPlaced,
    ...readsOf(table, orders, writes.writeOfMop, counting),
    // A node that comes before and after a transaction: that one is in no order.
    nodeCount: torn < 0 ? nodeCount : nodeCount + 1,
    time: torn < 0 ? pairs : withBoth(pairs, torn, nodeCount),
    known: knownOrder(table, orders, happened, shared),
  };
}

/** A transaction whose appends to a key show up in another order, or with one left out, or -1. */
export function tornTransaction(
  { mops, outcome }: TransactionTable,
  { position }: AppendOrders,
  shared: Int32Array,
): number {
  for (let mop = 0; mop < mops.count; mop += 1) {
    const [place, key] = [position[mop]!, mops.key[mop]!];
    if (mops.kind[mop] !== WRITE || place < 0 || place >= shared[key]!) continue;
    if (outcome[mops.txn[mop]!] === FAIL) continue;
    let before = mops.previous[mop]!;
    while (before >= 0 && mops.kind[before] !== WRITE) before = mops.previous[before]!;
    if (before >= 0 && (position[before]! < 0 || position[before]! > place)) return mops.txn[mop]!;
  }
  return -1;
}

function withBoth({ from, to }: Pairs, txn: number, node: number): Pairs {
  const and = (column: Int32Array, ...more: number[]) => {
    const longer = new Int32Array(column.length + 2);
    longer.set(column);
    longer.set(more, column.length);
    return longer;
  };
  return { from: and(from, txn, node), to: and(to, node, txn) };
}

/** Of each transaction and key the last append stands for all. */
function lastAppends({ mops, outcome, firstMop, count }: TransactionTable, orders: AppendOrders) {
  const writeOfMop = new Int32Array(mops.count).fill(-1);
  const writeStart = new Int32Array(count + 1);
  const writeTxn: number[] = [];
  const writeKey: number[] = [];
  const isPlaced: number[] = [];
  for (let txn = 0; txn < count; txn += 1) {
    writeStart[txn] = writeTxn.length;
    if (outcome[txn] === FAIL) continue;
    for (let mop = firstMop[txn]!; mop < firstMop[txn + 1]!; mop += 1) {
      if (mops.kind[mop] !== WRITE || mops.intermediate[mop] === 1) continue;
      let isSeen = false;
      for (let own = mop; own >= 0; own = mops.previous[own]!) {
        if (mops.kind[own] !== WRITE) continue;
        writeOfMop[own] = writeTxn.length;
        if (orders.position[own]! >= 0) isSeen = true;
      }
      writeTxn.push(txn);
      writeKey.push(mops.key[mop]!);
      isPlaced.push(isSeen ? 1 : 0);
    }
  }
  writeStart[count] = writeTxn.length;
  return {
    writeOfMop,
    writeStart,
    writeTxn: Int32Array.from(writeTxn),
    writeKey: Int32Array.from(writeKey),
    isPlaced: Uint8Array.from(isPlaced),
  };
}

function readsOf(
  table: TransactionTable,
  orders: AppendOrders,
  writeOfMop: Int32Array,
  counting: CountingReads,
) {
  const { mops, count, firstMop } = table;
  const readStart = new Int32Array(count + 1);
  const readTxn: number[] = [];
  const readKey: number[] = [];
  const isUpdated: number[] = [];
  const writtenBefore: number[] = [];
  const seen: number[] = [];
  const latest = new Int32Array(mops.keys.length).fill(-1);
  for (let txn = 0; txn < count; txn += 1) {
    readStart[txn] = readTxn.length;
    let written = 0;
    for (let mop = firstMop[txn]!; mop < firstMop[txn + 1]!; mop += 1) {
      const key = mops.key[mop]!;
      if (mops.kind[mop] === WRITE) {
        if (mops.intermediate[mop] === 1) continue;
        if (latest[key]! >= readStart[txn]!) isUpdated[latest[key]!] = 1;
        written += 1;
        continue;
      }
      if (orders.counts[mop] === 0 || !counts(table, mop, counting)) continue;
      const write = writeSeen(table, orders, writeOfMop, mop);
      if (write === undefined) continue;
      latest[key] = readTxn.length;
      readTxn.push(txn);
      readKey.push(key);
      isUpdated.push(0);
      writtenBefore.push(written);
      seen.push(write);
    }
  }
  readStart[count] = readTxn.length;
  return {
    readStart,
    readTxn: Int32Array.from(readTxn),
    readKey: Int32Array.from(readKey),
    isUpdated: Uint8Array.from(isUpdated),
    writtenBefore: Int32Array.from(writtenBefore),
    seenStart: Int32Array.from({ length: readTxn.length + 1 }, (_, read) => read),
    seen: Int32Array.from(seen),
  };
}

/** What was half done shows its order in the lists alone. */
function counts({ mops }: TransactionTable, read: number, which: CountingReads): boolean {
  return which === 'all' || (which === 'first' && mops.previous[read]! < 0);
}

/** The write that made the list that was read; undefined if that was the reader, or is unknown. */
function writeSeen(
  { mops, outcome }: TransactionTable,
  orders: AppendOrders,
  writeOfMop: Int32Array,
  read: number,
): number | undefined {
  const last = orders.lastPosition[read]!;
  if (mops.lists.lengthOf(read) === 0) return INITIAL;
  if (last < 0) return undefined;
  const append = orders.versions[orders.orderStart[mops.key[read]!]! + last]!;
  if (append < 0 || outcome[mops.txn[append]!] === FAIL) return undefined;
  return mops.txn[append] === mops.txn[read] ? undefined : writeOfMop[append]!;
}

/** Each append that was seen before the next one, and the last of them before all others. */
function knownOrder(
  table: TransactionTable,
  orders: AppendOrders,
  happened: Uint8Array,
  shared: Int32Array,
): Pairs {
  const { mops, outcome } = table;
  const from: number[] = [];
  const to: number[] = [];
  const lastSeen = new Int32Array(mops.keys.length).fill(-1);
  for (let key = 0; key < mops.keys.length; key += 1) {
    const start = orders.orderStart[key]!;
    for (let place = start; place < start + shared[key]!; place += 1) {
      const append = orders.versions[place]!;
      if (append < 0 || outcome[mops.txn[append]!] === FAIL) continue;
      if (lastSeen[key]! >= 0) {
        from.push(lastSeen[key]!);
        to.push(mops.txn[append]!);
      }
      lastSeen[key] = mops.txn[append]!;
    }
  }
  for (let mop = 0; mop < mops.count; mop += 1) {
    const key = mops.key[mop]!;
    const position = orders.position[mop]!;
    if (mops.kind[mop] !== WRITE || happened[mops.txn[mop]!] === 0 || lastSeen[key]! < 0) continue;
    if (position >= 0 && position < shared[key]!) continue;
    from.push(lastSeen[key]!);
    to.push(mops.txn[mop]!);
  }
  return { from: Int32Array.from(from), to: Int32Array.from(to) };
}
