// Selects the keys to diagnose, without visiting every element of every read.

import { type AppendOrders, appendOrders, happenedIn } from '../../elle/append-orders.ts';
import { WRITE } from '../../elle/micro-ops.ts';
import { FAIL, INFO, OK, type TransactionTable } from '../../elle/transactions.ts';
import { mopsOf } from './observations.ts';

/** The irregular keys, and the other keys of their writers: a transaction is lost as a whole. */
export function suspectKeys(table: TransactionTable): number[] {
  const { mops } = table;
  const orders = appendOrders(table);
  const isIrregular = irregularKeys(table, orders);
  for (const mop of unreadParts(table, orders)) isIrregular[mops.key[mop]!] = 1;
  const writers = mops.txn.filter(
    (_, mop) => mops.kind[mop] === WRITE && isIrregular[mops.key[mop]!],
  );
  const all = [...new Set(writers)].flatMap((txn) => mopsOf(table, txn));
  return [...new Set(all.map((mop) => mops.key[mop]!))];
}

/** The appends that were never read, of indeterminate transactions with an append that was read. */
function unreadParts(table: TransactionTable, orders: AppendOrders): number[] {
  const { mops, outcome } = table;
  const happened = happenedIn(table, orders);
  const unread: number[] = [];
  for (let mop = 0; mop < mops.count; mop++) {
    const txn = mops.txn[mop]!;
    if (outcome[txn] !== INFO || happened[txn] === 0 || mops.kind[mop] !== WRITE) continue;
    if (orders.position[mop]! < 0 || orders.longest[mops.key[mop]!]! < 0) unread.push(mop);
  }
  return unread;
}

/** 1 if reads disagree, have a repeated or refused element, or miss one that was already known. */
function irregularKeys(table: TransactionTable, orders: AppendOrders): Uint8Array {
  const { mops, outcome, invoked, completed } = table;
  const { orderStart, position, counts, isPrefix, hasDuplicates } = orders;
  const isIrregular = hasDuplicates.slice();
  // For each state of each key, when a longer state was first known.
  const outdatedAt = new Float64Array(orderStart.at(-1)! + mops.keys.length).fill(Infinity);
  const emptyState = (key: number): number => orderStart[key]! + key;
  for (let mop = 0; mop < mops.count; mop++) {
    const key = mops.key[mop]!;
    const txn = mops.txn[mop]!;
    if (counts[mop] !== isPrefix[mop] || (outcome[txn] === FAIL && position[mop]! >= 0))
      isIrregular[key] = 1;
    if (isIrregular[key] === 1 || outcome[txn] !== OK) continue;
    const isWrite = mops.kind[mop] === WRITE;
    const before = isWrite ? position[mop]! : mops.lists.lengthOf(mop) - 1;
    let state = isWrite && before < 0 ? emptyState(key + 1) - 1 : emptyState(key) + before;
    // Transactions are numbered in the order of completion, so the first time is the earliest.
    for (; state >= emptyState(key) && outdatedAt[state] === Infinity; state--)
      outdatedAt[state] = completed[txn]!;
    const met = isWrite ? before : before + 1;
    if (met >= 0 && outdatedAt[emptyState(key) + met]! < invoked[txn]!) isIrregular[key] = 1;
  }
  return isIrregular;
}
