// What is wrong with single reads of lists. Counterpart: elle.list-append's g1a-cases, g1b-cases,
// duplicates and incompatible-order; `garbage-read` is ours, Elle throws.
//
//   G1a                 [1 2]    and the append of 1 failed
//   G1b                 [1]      and whoever appended 1 appended 2 right after, in one transaction
//   garbage-read        [1 7]    and nobody ever appended 7
//   duplicate-elements  [1 1]
//   incompatible-order  [1 2] and [1 3] of the same key: no list that only grows was ever both

import { canonicalJson, type Json } from '../../src/base/json.ts';
import { appendOfSlot, slotOfRead } from './append-graph.ts';
import { type AppendOrders, appendOf } from './append-orders.ts';
import { type Findings, show, showApart, showKey } from './findings.ts';
import type { Doubt } from './half-done.ts';
import { FAIL, opIndex, type TransactionTable } from './transactions.ts';

/** Where in a list the first bad element of each sort is; NONE when there is none. */
interface Landmarks {
  readonly garbage: number;
  readonly failed: number;
  readonly duplicate: number;
}

const NONE = 0x7fffffff;

/** Adds G1a, G1b, garbage-read, duplicate-elements and incompatible-order. */
export function checkAppendReads(
  table: TransactionTable,
  orders: AppendOrders,
  findings: Findings,
  doubt?: Doubt,
): void {
  const { mops } = table;
  const ofLongest = landmarksOfLongest(table, orders);
  const reported = new Uint8Array(mops.keys.length);
  for (let mop = 0; mop < mops.count; mop += 1) {
    if (orders.counts[mop] === 0) continue;
    const key = mops.key[mop]!;
    const isPrefix = orders.isPrefix[mop] === 1;
    if (!isPrefix && reported[key] === 0) {
      reported[key] = 1;
      addIncompatibleOrder(table, mop, orders.longest[key]!, findings);
    }
    const marks = isPrefix ? ofLongest[key]! : landmarks(table, key, mops.lists.of(mop));
    if (mops.lists.lengthOf(mop) > Math.min(marks.garbage, marks.duplicate, marks.failed)) {
      addBadElements(table, mop, marks, findings, doubt);
    }
    addIntermediate(table, orders, mop, findings);
  }
}

/**
 * Most version orders have nothing bad in them, which is seen without looking at each element
 * again.
 */
function landmarksOfLongest(table: TransactionTable, orders: AppendOrders): readonly Landmarks[] {
  const { mops } = table;
  const clean: Landmarks = { garbage: NONE, failed: NONE, duplicate: NONE };
  const result: Landmarks[] = new Array(mops.keys.length).fill(clean);
  for (let key = 0; key < result.length; key += 1) {
    let isClean = orders.hasDuplicates[key] === 0;
    for (let i = orders.orderStart[key]!; i < orders.orderStart[key + 1]! && isClean; i += 1) {
      const append = orders.versions[i]!;
      isClean = append >= 0 && table.outcome[mops.txn[append]!] !== FAIL;
    }
    const top = orders.longest[key]!;
    if (!isClean && top >= 0) result[key] = landmarks(table, key, mops.lists.of(top));
  }
  return result;
}

function landmarks(table: TransactionTable, key: number, list: readonly Json[]): Landmarks {
  const { mops } = table;
  let garbage = NONE;
  let failed = NONE;
  let duplicate = NONE;
  const seen = new Map<Json, number>();
  list.forEach((value, i) => {
    const append = appendOf(mops, key, value);
    if (append < 0) garbage = Math.min(garbage, i);
    else if (table.outcome[mops.txn[append]!] === FAIL) failed = Math.min(failed, i);
    const identity = typeof value === 'object' && value !== null ? canonicalJson(value) : value;
    const times = seen.get(identity) ?? 0;
    if (times > 0 && times >= timesFailed(table, append)) duplicate = Math.min(duplicate, i);
    seen.set(identity, times + 1);
  });
  return { garbage, failed, duplicate };
}

/** How often an element was appended that only failed transactions appended, else 0. */
function timesFailed({ mops, outcome }: TransactionTable, append: number): number {
  if (append < 0 || outcome[mops.txn[append]!] !== FAIL) return 0;
  const [key, code] = [mops.key[append], mops.code[append]];
  return mops.code.reduce((n, one, mop) => (one === code && mops.key[mop] === key ? n + 1 : n), 0);
}

function addBadElements(
  table: TransactionTable,
  mop: number,
  marks: Landmarks,
  findings: Findings,
  doubt: Doubt | undefined,
): void {
  const { mops } = table;
  const list = mops.lists.of(mop);
  const reader = mops.txn[mop]!;
  const key = mops.keys[mops.key[mop]!]!;
  const op = opIndex(table, reader);
  if (list.length > marks.garbage) {
    const value = list[marks.garbage]!;
    findings.add('garbage-read', () => ({
      summary: `#${op} read ${show(value)} in key ${showKey(key)}, which no transaction ever appended.`,
      key,
      ops: [op],
      details: { value, list },
    }));
  }
  if (list.length > marks.duplicate) {
    const value = list[marks.duplicate]!;
    const isFailed = doubt?.keys.has(mops.key[mop]!) === true;
    findings.add(isFailed ? 'G1a' : 'duplicate-elements', () => ({
      summary: isFailed
        ? `#${op} read ${show(value)} in key ${showKey(key)} more often than it was appended by ` +
          'transactions that were not recorded as failed.'
        : `#${op} read ${show(value)} more than once in key ${showKey(key)}.`,
      key,
      ops: [op],
      details: { value, list },
    }));
  }
  if (list.length > marks.failed) {
    const value = list[marks.failed]!;
    const writer = opIndex(table, mops.txn[appendOf(mops, mops.key[mop]!, value)]!);
    findings.add('G1a', () => ({
      summary:
        `#${op} read ${show(value)} in key ${showKey(key)}, ` +
        `but #${writer}, which appended it, was recorded as failed. Record a timeout as info, not fail.`,
      key,
      ops: [op, writer],
      details: { value, list },
    }));
  }
}

function addIntermediate(
  table: TransactionTable,
  orders: AppendOrders,
  mop: number,
  findings: Findings,
): void {
  const { mops } = table;
  if (mops.lists.lengthOf(mop) === 0) return;
  const keyId = mops.key[mop]!;
  const slot = slotOfRead(table, orders, mop);
  const value = mops.lists.lastOf(mop);
  const append = slot < 0 ? appendOf(mops, keyId, value) : appendOfSlot(orders, keyId, slot);
  if (append < 0 || mops.intermediate[append] === 0) return;
  const writer = mops.txn[append]!;
  if (writer === mops.txn[mop]) return;
  const op = opIndex(table, mops.txn[mop]!);
  const other = opIndex(table, writer);
  const key = mops.keys[keyId]!;
  findings.add('G1b', () => ({
    summary:
      `#${op} read an intermediate state of key ${showKey(key)}: it saw ${show(value)}, but ` +
      `not the later append of #${other} to that key.`,
    key,
    ops: [op, other],
    details: { value, list: mops.lists.of(mop) },
  }));
}

function addIncompatibleOrder(
  table: TransactionTable,
  mop: number,
  longest: number,
  findings: Findings,
): void {
  const { mops } = table;
  const key = mops.keys[mops.key[mop]!]!;
  const [a, b] = [opIndex(table, mops.txn[mop]!), opIndex(table, mops.txn[longest]!)];
  const [list, other] = [mops.lists.of(mop), mops.lists.of(longest)];
  const [shown, otherShown] = showApart(list, other);
  findings.add('incompatible-order', () => ({
    summary:
      `#${a} read ${shown} in key ${showKey(key)} and #${b} read ` +
      `${otherShown}: neither is a prefix of the other.`,
    key,
    ops: [a, b],
    details: { values: [list, other] },
  }));
}
