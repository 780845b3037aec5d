// In which order writes came that may be half done, as read-uncommitted asks (G0): told by the
// lists that completed transactions read, without what only failed ones appended.

import type { Json } from '../../src/base/json.ts';
import { type AppendOrders, appendOf } from './append-orders.ts';
import { show, showKey } from './findings.ts';
import { WRITE } from './micro-ops.ts';
import { FAIL, INFO, opIndex, recordedMops, type TransactionTable } from './transactions.ts';

/** Whether some list that counts for other models says more than that. */
export function saysMore(table: TransactionTable, { counts, versions }: AppendOrders): boolean {
  const { mops, outcome } = table;
  return (
    versions.some((append) => append >= 0 && outcome[mops.txn[append]!] === FAIL) ||
    counts.some((count, read) => count === 1 && outcome[mops.txn[read]!] === INFO)
  );
}

/** The same transactions with those lists. */
export function toldByCompleted(table: TransactionTable): TransactionTable {
  const { mops, outcome } = table;
  const readNull = mops.readNull.slice();
  const lists = mops.lists.map((list, read) => {
    if (outcome[mops.txn[read]!] === INFO) {
      readNull[read] = 1;
      return [];
    }
    const isKept = (value: Json) => {
      const append = appendOf(mops, mops.key[read]!, value);
      return append < 0 || outcome[mops.txn[append]!] !== FAIL;
    };
    return list.every(isKept) ? list : list.filter(isKept);
  });
  return { ...table, mops: { ...mops, lists, readNull } };
}

/**
 * Elements that a failed transaction appended to a key and another one, too. Where somebody read
 * one, it is open whose it was: read-uncommitted allows the one of the failed transaction.
 */
export interface Doubt {
  /** Keys of which such an element was read, and no element more often than it was appended. */
  readonly keys: ReadonlySet<number>;
  readonly why: string;
}

/** Must be asked of the transactions as they were recorded. */
export function doubtOf(table: TransactionTable): Doubt | undefined {
  const { mops, outcome } = table;
  const isFailed = (append: number) => outcome[mops.txn[append]!] === FAIL;
  const otherOf = (append: number) => mops.writes.get(mops.key[append]!, mops.code[append]!);
  /** Per such key and element: the failed append of it, and how often it was appended in all. */
  const failed = new Map<number, Map<number, number>>();
  const appended = new Map<number, Map<number, number>>();
  for (let mop = 0; mop < mops.count; mop += 1) {
    if (mops.kind[mop] !== WRITE || !isFailed(mop) || isFailed(otherOf(mop))) continue;
    const key = mops.key[mop]!;
    if (!failed.has(key)) failed.set(key, new Map());
    failed.get(key)!.set(mops.code[mop]!, mop);
    appended.set(key, new Map());
  }
  if (failed.size === 0) return undefined;
  for (let mop = 0; mop < mops.count; mop += 1) {
    const times = mops.kind[mop] === WRITE ? appended.get(mops.key[mop]!) : undefined;
    times?.set(mops.code[mop]!, (times.get(mops.code[mop]!) ?? 0) + 1);
  }
  let first: number | undefined;
  const keys = new Set<number>();
  const tooOften = new Set<number>();
  for (let read = 0; read < mops.count; read += 1) {
    const key = mops.key[read]!;
    const ofKey = failed.get(key);
    if (!mops.lists.has(read) || ofKey === undefined) continue;
    const seen = new Map<number, number>();
    for (const value of mops.lists.of(read)) {
      const code = mops.values.code(value);
      const times = (seen.get(code) ?? 0) + 1;
      seen.set(code, times);
      if (times > (appended.get(key)!.get(code) ?? 0)) tooOften.add(key);
      if (!ofKey.has(code)) continue;
      first ??= ofKey.get(code)!;
      keys.add(key);
    }
  }
  if (first === undefined) return undefined;
  for (const key of tooOften) keys.delete(key);
  const [one, other] = [first, otherOf(first)].map((each) => opIndex(table, mops.txn[each]!));
  const [, key, value] = recordedMops(table, mops.txn[first]!)[
    first - table.firstMop[mops.txn[first]!]!
  ] as readonly Json[];
  const why =
    `#${one}, which failed, and #${other} both appended ${show(value)} to key ${showKey(key)}, ` +
    'and it is not known which append was read';
  return { keys, why };
}
