// Version orders of lists: what a list went through, recovered from what was read of it.
//
// A list that only grows shows its whole past: if somebody read [1 2 3], then 1 was appended before
// 2 and 2 before 3. So the longest read of a key is its version order, and every other read must be
// a prefix of it.

import type { Json } from '../../src/base/json.ts';
import { sameValue } from './interner.ts';
import { type MicroOpColumns, READ, WRITE } from './micro-ops.ts';
import { FAIL, INFO, OK, type TransactionTable } from './transactions.ts';

/** `lastPosition` of a read that ends in an element outside the version order. */
export const OUTSIDE = -2;

export interface AppendOrders {
  /** Per key: the read that shows the most of it, or -1. */
  readonly longest: Int32Array;
  /** Versions of key k are numbered orderStart[k] up to orderStart[k + 1]. */
  readonly orderStart: Int32Array;
  /** Per version: the append that made it, or -1 if nobody appended that element. */
  readonly versions: Int32Array;
  /** Per append: its position in the order of its key, or -1 if it was never seen. */
  readonly position: Int32Array;
  /** Per read: 1 if its outcome makes it count. */
  readonly counts: Uint8Array;
  /** Per counting read: 1 if it is a prefix of the longest read of its key. */
  readonly isPrefix: Uint8Array;
  /** Per counting read: position of its last element, -1 for an empty list, or OUTSIDE. */
  readonly lastPosition: Int32Array;
  /** Per key: 1 if the longest read shows some element twice. */
  readonly hasDuplicates: Uint8Array;
}

/** How many equally long but different reads of a key are compared. */
const RIVALS_MAX = 16;

/** Recovers the version order of every key. Linear in the number of elements read. */
export function appendOrders(table: TransactionTable): AppendOrders {
  const { mops } = table;
  const counts = countingReads(table);
  let longest = longestReads(mops, counts);
  let orders = orderVersions(table, longest);
  while (addReadsOfSeen(table, longest, orders, counts)) {
    longest = longestReads(mops, counts);
    orders = orderVersions(table, longest);
  }
  const isPrefix = new Uint8Array(mops.count);
  const lastPosition = new Int32Array(mops.count).fill(-1);
  for (let mop = 0; mop < mops.count; mop += 1) {
    if (counts[mop] === 0) continue;
    const length = mops.lists.lengthOf(mop);
    const key = mops.key[mop]!;
    const top = longest[key]!;
    isPrefix[mop] = top < 0 || mops.lists.isPrefix(mop, top) ? 1 : 0;
    if (length === 0) continue;
    if (isPrefix[mop] === 1 && orders.hasDuplicates[key] === 0) {
      lastPosition[mop] = length - 1;
    } else {
      lastPosition[mop] = positionOf(mops, orders, key, mops.lists.lastOf(mop));
    }
  }
  return { longest, counts, isPrefix, lastPosition, ...orders };
}

/** The append of a value to a key by any transaction, or -1. */
export function appendOf(mops: MicroOpColumns, key: number, value: Json): number {
  return mops.writes.get(key, mops.values.code(value));
}

/** Reads of ok transactions count. */
function countingReads(table: TransactionTable): Uint8Array {
  const { mops } = table;
  const counts = new Uint8Array(mops.count);
  for (let mop = 0; mop < mops.count; mop += 1) {
    if (mops.kind[mop] === READ && table.outcome[mops.txn[mop]!] === OK) counts[mop] = 1;
  }
  return counts;
}

/**
 * The lists that an indeterminate transaction recorded count once somebody saw what it appended: it
 * took effect then. Returns whether there were any more.
 */
function addReadsOfSeen(
  table: TransactionTable,
  longest: Int32Array,
  orders: Orders,
  counts: Uint8Array,
): boolean {
  const { mops, firstMop } = table;
  let isMore = false;
  for (let mop = 0; mop < mops.count; mop += 1) {
    const txn = mops.txn[mop]!;
    if (table.outcome[txn] !== INFO || mops.kind[mop] !== READ) continue;
    if (counts[mop] === 1 || mops.readNull[mop] === 1) continue;
    for (let own = firstMop[txn]!; own < firstMop[txn + 1]!; own += 1) {
      if (longest[mops.key[own]!]! < 0 || orders.position[own]! < 0) continue;
      counts[mop] = 1;
      isMore = true;
      break;
    }
  }
  return isMore;
}

/**
 * The longest read of each key. Should several be as long and differ, then the list was never one
 * that only grows, and the best guess is the one that most reads agree with; the first of those, if
 * there is still a tie.
 */
function longestReads(mops: MicroOpColumns, counts: Uint8Array): Int32Array {
  const longest = new Int32Array(mops.keys.length).fill(-1);
  const rivals = new Map<number, number[]>();
  for (let mop = 0; mop < mops.count; mop += 1) {
    if (counts[mop] === 0) continue;
    const length = mops.lists.lengthOf(mop);
    const key = mops.key[mop]!;
    const top = longest[key]!;
    if (length === 0) continue;
    if (top < 0 || length > mops.lists.lengthOf(top)) {
      longest[key] = mop;
      rivals.delete(key);
    } else if (length === mops.lists.lengthOf(top) && !mops.lists.isPrefix(mop, top)) {
      const others = rivals.get(key) ?? [];
      if (others.length < RIVALS_MAX) others.push(mop);
      rivals.set(key, others);
    }
  }
  if (rivals.size > 0) settleRivals(mops, counts, longest, rivals);
  return longest;
}

function settleRivals(
  mops: MicroOpColumns,
  counts: Uint8Array,
  longest: Int32Array,
  rivals: ReadonlyMap<number, readonly number[]>,
): void {
  const candidates = new Map<number, { readonly read: number; support: number }[]>();
  for (const [key, others] of rivals) {
    const reads = [longest[key]!, ...others];
    candidates.set(
      key,
      reads.map((read) => ({ read, support: 0 })),
    );
  }
  for (let mop = 0; mop < mops.count; mop += 1) {
    if (counts[mop] === 0) continue;
    for (const candidate of candidates.get(mops.key[mop]!) ?? []) {
      if (mops.lists.isPrefix(mop, candidate.read)) candidate.support += 1;
    }
  }
  for (const [key, list] of candidates) {
    longest[key] = list.reduce((best, next) => (next.support > best.support ? next : best)).read;
  }
}

type Orders = Pick<AppendOrders, 'orderStart' | 'versions' | 'position' | 'hasDuplicates'>;

function orderVersions(table: TransactionTable, longest: Int32Array): Orders {
  const { mops } = table;
  const keyCount = mops.keys.length;
  const onlyAppend = onlyPossibleAppends(table);
  let versionsMax = keyCount;
  for (const top of longest) if (top >= 0) versionsMax += mops.lists.lengthOf(top);
  const versions = new Int32Array(versionsMax);
  let count = 0;
  const garbage = new Set<number>();
  const orderStart = new Int32Array(keyCount + 1);
  const position = new Int32Array(mops.count).fill(-1);
  const hasDuplicates = new Uint8Array(keyCount);
  for (let key = 0; key < keyCount; key += 1) {
    const start = count;
    orderStart[key] = start;
    const top = longest[key]!;
    if (top < 0) {
      // Nobody saw the list, but with a single append there is only one thing it can have become.
      const only = onlyAppend[key]!;
      if (only >= 0) {
        position[only] = 0;
        versions[count] = only;
        count += 1;
      }
      continue;
    }
    garbage.clear();
    for (const value of mops.lists.of(top)) {
      const append = appendOf(mops, key, value);
      const code = append < 0 ? mops.values.code(value) : 0;
      if (append >= 0 ? position[append]! >= 0 : garbage.has(code)) {
        hasDuplicates[key] = 1;
        continue;
      }
      if (append >= 0) position[append] = count - start;
      else garbage.add(code);
      versions[count] = append;
      count += 1;
    }
  }
  orderStart[keyCount] = count;
  return { orderStart, versions: versions.subarray(0, count), position, hasDuplicates };
}

/** Per key: its append if exactly one may have happened, else -1 for none and -2 for several. */
function onlyPossibleAppends(table: TransactionTable): Int32Array {
  const { mops } = table;
  const only = new Int32Array(mops.keys.length).fill(-1);
  for (let mop = 0; mop < mops.count; mop += 1) {
    if (mops.kind[mop] !== WRITE || table.outcome[mops.txn[mop]!] === FAIL) continue;
    const key = mops.key[mop]!;
    only[key] = only[key] === -1 ? mop : -2;
  }
  return only;
}

function positionOf(mops: MicroOpColumns, orders: Orders, key: number, value: Json): number {
  const append = appendOf(mops, key, value);
  if (append < 0) return OUTSIDE;
  const position = orders.position[append]!;
  return position < 0 ? OUTSIDE : position;
}

/**
 * 1 for what took effect: ok transactions, and indeterminate ones of which somebody saw an element.
 */
export function happenedIn({ mops, outcome }: TransactionTable, orders: AppendOrders): Uint8Array {
  const happened = outcome.map((one) => (one === OK ? 1 : 0));
  orders.versions.forEach((append) => {
    if (append < 0 || outcome[mops.txn[append]!] === FAIL) return;
    if (orders.longest[mops.key[append]!]! >= 0) happened[mops.txn[append]!] = 1;
  });
  return happened;
}

/** How much of the order of each key all its reads agree on, as far as they go. */
export function sharedLengths(table: TransactionTable, orders: AppendOrders): Int32Array {
  const { mops } = table;
  const { orderStart, counts: isCounted, isPrefix } = orders;
  const shared = Int32Array.from(mops.keys, (_, key) => orderStart[key + 1]! - orderStart[key]!);
  for (let read = 0; read < mops.count; read += 1) {
    if (mops.kind[read] !== READ || isCounted[read] === 0 || isPrefix[read] === 1) continue;
    const key = mops.key[read]!;
    shared[key] = Math.min(shared[key]!, sharedWith(table, orders, read));
  }
  return shared;
}

/**
 * How much of the longest list of its key a read agrees with: all, if it only goes less far. What
 * failed transactions appended may be there or not.
 */
export function sharedWith(
  { mops, outcome }: TransactionTable,
  { longest }: AppendOrders,
  read: number,
): number {
  const key = mops.key[read]!;
  const [list, other] = [mops.lists.of(read), mops.lists.of(longest[key]!)];
  const isSkipped = (value: Json) => {
    const append = appendOf(mops, key, value);
    return append < 0 || outcome[mops.txn[append]!] === FAIL;
  };
  let [place, same] = [0, 0];
  for (;;) {
    while (place < list.length && isSkipped(list[place]!)) place += 1;
    while (same < other.length && isSkipped(other[same]!)) same += 1;
    if (place === list.length || same === other.length) return other.length;
    if (!sameValue(list[place], other[same])) return same;
    place += 1;
    same += 1;
  }
}
