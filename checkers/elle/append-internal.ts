// Whether each transaction agrees with itself, list-append. Counterpart: elle.list-append's
// internal-cases; `internal-order` is ours.
//
//   internal        r x [1], append x 2, r x [1 3]     its own append should have followed what
//                                                      it had read
//   future-read     r x [1], append x 1                it read what it had yet to append
//   internal-order  append x 1, append x 2, and somebody reads [2 1]

import type { AppendOrders } from './append-orders.ts';
import { type Findings, show, showKey, showMops } from './findings.ts';
import { WRITE } from './micro-ops.ts';
import { FAIL, opIndex, recordedMops, type TransactionTable } from './transactions.ts';

/**
 * Adds internal, future-read and internal-order; the first two at most once per transaction.
 */
export function checkAppendInternal(
  table: TransactionTable,
  orders: AppendOrders,
  findings: Findings,
): void {
  const { mops, firstMop } = table;
  for (let txn = 0; txn < table.count; txn += 1) {
    if (table.outcome[txn] === FAIL) continue;
    let internal = false;
    let future = false;
    for (let mop = firstMop[txn]!; mop < firstMop[txn + 1]!; mop += 1) {
      if (mops.previous[mop]! < 0) continue;
      if (mops.kind[mop] === WRITE) {
        if (!future) future = addFutureRead(table, orders, mop, findings);
        addReversedAppends(table, orders, mop, findings);
      } else if (orders.counts[mop] === 1 && !internal && !continues(table, orders, mop)) {
        internal = true;
        addInternal(table, mop, findings);
      }
    }
  }
}

/**
 * Whether a read shows what its transaction must expect after its earlier micro-operations on the
 * key.
 */
function continues(table: TransactionTable, orders: AppendOrders, read: number): boolean {
  const { mops } = table;
  const { lists } = mops;
  let place = lists.lengthOf(read) - 1;
  let before = mops.previous[read]!;
  for (; before >= 0 && mops.kind[before] === WRITE; before = mops.previous[before]!) {
    if (place < 0 || mops.values.code(lists.elementOf(read, place)) !== mops.code[before])
      return false;
    place -= 1;
  }
  if (before < 0) return true;
  if (lists.lengthOf(before) !== place + 1) return false;
  if (orders.isPrefix[before] === 1 && orders.isPrefix[read] === 1) return true;
  return lists.isPrefix(before, read);
}

function addInternal(table: TransactionTable, read: number, findings: Findings): void {
  const { mops } = table;
  const txn = mops.txn[read]!;
  const op = opIndex(table, txn);
  const key = mops.keys[mops.key[read]!]!;
  findings.add('internal', () => {
    const earlier: number[] = [];
    for (let mop = mops.previous[read]!; mop >= 0; mop = mops.previous[mop]!) earlier.unshift(mop);
    const recorded = recordedMops(table, txn);
    const done = earlier.map((mop) => recorded[mop - table.firstMop[txn]!]!);
    return {
      summary:
        `#${op} read ${show(mops.lists.of(read))} in key ${showKey(key)}, which contradicts ` +
        `its own earlier operations on that key: ${showMops(done)}.`,
      key,
      ops: [op],
      details: { earlier: done, list: mops.lists.of(read) },
    };
  });
}

function addFutureRead(
  table: TransactionTable,
  orders: AppendOrders,
  append: number,
  findings: Findings,
): boolean {
  const { mops } = table;
  for (let read = mops.previous[append]!; read >= 0; read = mops.previous[read]!) {
    if (orders.counts[read] === 0 || !shows(table, orders, read, append)) continue;
    const op = opIndex(table, mops.txn[read]!);
    const key = mops.keys[mops.key[read]!]!;
    findings.add('future-read', () => ({
      summary:
        `#${op} read ${show(mops.lists.of(read))} in key ${showKey(key)}, which contains an ` +
        'element that the same transaction appends later.',
      key,
      ops: [op],
      details: { list: mops.lists.of(read) },
    }));
    return true;
  }
  return false;
}

function shows(
  table: TransactionTable,
  orders: AppendOrders,
  read: number,
  append: number,
): boolean {
  const { mops } = table;
  const position = orders.position[append]!;
  if (orders.isPrefix[read] === 1) return position >= 0 && position <= orders.lastPosition[read]!;
  return mops.lists.of(read).some((value) => mops.values.code(value) === mops.code[append]);
}

/**
 * A transaction's own appends must show up in the order in which it made them, and none may be left
 * out.
 */
function addReversedAppends(
  table: TransactionTable,
  orders: AppendOrders,
  append: number,
  findings: Findings,
): void {
  const { mops } = table;
  let earlier = mops.previous[append]!;
  while (earlier >= 0 && mops.kind[earlier] !== WRITE) earlier = mops.previous[earlier]!;
  if (earlier < 0) return;
  const [first, second] = [orders.position[earlier]!, orders.position[append]!];
  if (second < 0 || (first >= 0 && first < second)) return;
  const keyId = mops.key[append]!;
  const key = mops.keys[keyId]!;
  const op = opIndex(table, mops.txn[append]!);
  const reader = opIndex(table, mops.txn[orders.longest[keyId]!]!);
  const recorded = recordedMops(table, mops.txn[append]!);
  const value = (mop: number) => {
    const mopOfTxn = recorded[mop - table.firstMop[mops.txn[append]!]!] as readonly string[];
    return show(mopOfTxn[2]);
  };
  findings.add('internal-order', () => ({
    summary:
      `#${op} appended ${value(earlier)} and then ${value(append)} to key ${showKey(key)}, ` +
      `but #${reader} read the second ${first < 0 ? 'without' : 'before'} the first.`,
    key,
    ops: [op, reader],
    details: { list: mops.lists.of(orders.longest[keyId]!) },
  }));
}
