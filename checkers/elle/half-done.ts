// The order of writes under read-uncommitted (G0). That model allows reading an aborted write, so a
// read does not prove that an indeterminate transaction committed. Only the reads and writes of
// acknowledged transactions count.

import type { Json } from '../../src/base/json.ts';
import { type AppendOrders, appendOf } from './append-orders.ts';
import type { Cycle } from './cycles.ts';
import { show, showKey } from './findings.ts';
import { WRITE, writesOf } from './micro-ops.ts';
import { FAIL, INFO, OK, opIndex, recordedMops, type TransactionTable } from './transactions.ts';

/** Whether some list that counts for other models says more than that. */
export function saysMore(table: TransactionTable, { counts, versions }: AppendOrders): boolean {
  const { mops, outcome } = table;
  return (
    versions.some((append) => append >= 0 && outcome[mops.txn[append]!] === FAIL) ||
    counts.some((count, read) => count === 1 && outcome[mops.txn[read]!] === INFO)
  );
}

/**
 * A write cycle through an indeterminate transaction exists only if that transaction committed,
 * which follows from read-committed but not from read-uncommitted. It is therefore reported as the
 * more general G1c.
 */
export function withCertainKind({ outcome }: TransactionTable, cycle: Cycle): Cycle {
  if (!cycle.kind.startsWith('G0') || cycle.txns.every((txn) => outcome[txn] === OK)) return cycle;
  return { ...cycle, kind: cycle.kind.replace('G0', 'G1c') };
}

/** The table in which every indeterminate transaction failed, and no list has a failed append. */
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
      return append < 0 || outcome[mops.txn[append]!] === OK;
    };
    return list.every(isKept) ? list : list.filter(isKept);
  });
  const certain = outcome.map((one) => (one === OK ? OK : FAIL));
  return { ...table, outcome: certain, mops: { ...mops, lists, readNull } };
}

/**
 * Elements that both a failed or indeterminate transaction and another one appended to a key. A read
 * may show either append, because read-uncommitted allows reading an aborted one.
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
  /** An append of the same element with a better outcome: OK < INFO < FAIL. */
  const otherOf = (append: number): number | undefined =>
    writesOf(mops, mops.key[append]!, mops.code[append]!).find(
      (other) => outcome[mops.txn[other]!]! < outcome[mops.txn[append]!]!,
    );
  /** Per such key and element: the failed append of it, and how often it was appended in all. */
  const failed = new Map<number, Map<number, number>>();
  const appended = new Map<number, Map<number, number>>();
  for (let mop = 0; mop < mops.count; mop += 1) {
    if (mops.kind[mop] !== WRITE || outcome[mops.txn[mop]!] === OK) continue;
    if (otherOf(mop) === undefined) continue;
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
  const [one, other] = [first, otherOf(first)!].map((each) => opIndex(table, mops.txn[each]!));
  const [, key, value] = recordedMops(table, mops.txn[first]!)[
    first - table.firstMop[mops.txn[first]!]!
  ] as readonly Json[];
  const why =
    `#${one}, which ${isFailed(first) ? 'failed' : 'may have failed'}, and #${other} both appended ${show(value)} to key ${showKey(key)}, ` +
    'and it is not known which append was read';
  return { keys, why };
}
