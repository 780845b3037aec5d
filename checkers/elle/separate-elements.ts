// Lists to which some element was appended several times. A read shows the list from its beginning,
// so its length says which version it is, whatever repeats; open is only whose append each such
// element was. Every way to explain that makes a table in which elements are unique.
//
//   #0 appends 1 and 2, #2 appends 1, somebody read [1 1 2]: the first 1 is of #2, since nothing
//   comes between two appends of one transaction

import type { Json } from '../../src/base/json.ts';
import { type AppendOrders, appendOrders, sharedWith } from './append-orders.ts';
import { show } from './findings.ts';
import { WRITE, writesOf } from './micro-ops.ts';
import {
  FAIL,
  INFO,
  opIndex,
  recoded,
  recordedMops,
  type TransactionTable,
} from './transactions.ts';

/** Per key that has repeated elements: the append behind each element that was seen, or -1. */
type Appends = ReadonlyMap<number, readonly number[]>;

/** Per append of a repeated element: what it is called where elements must be unique. */
type Names = ReadonlyMap<number, Json>;

/**
 * The ways to explain who appended what; the likeliest come first. `pulse` may throw to stop. The
 * tables share columns, and none of them may be changed.
 */
export function* separateElements(
  table: TransactionTable,
  pulse: () => void,
): Generator<TransactionTable> {
  const names = namesOf(table);
  const base = withNames(table, names);
  const keys = new Set([...names.keys()].map((append) => table.mops.key[append]!));
  const lists = new ListExplainer(table, pulse);
  yield* explain(new Map([...keys].map((key) => [key, []])));

  // Lists that indeterminate transactions recorded count only once somebody saw their appends.
  function* explain(appends: Appends): Generator<TransactionTable> {
    const separated = withAppends(table, base, names, appends);
    const orders = appendOrders(separated);
    const longer = [...keys].filter(
      (key) => seenList(table, orders, key).length > appends.get(key)!.length,
    );
    if (longer.length === 0) yield separated;
    else yield* extend(appends, orders, longer);
  }

  function* extend(
    appends: Appends,
    orders: AppendOrders,
    [key, ...others]: readonly number[],
  ): Generator<TransactionTable> {
    if (key === undefined) {
      yield* explain(appends);
      return;
    }
    const list = seenList(table, orders, key);
    const agreed = agreedLength(table, orders, key);
    for (const longer of lists.explain(key, list, agreed, appends.get(key)!)) {
      yield* extend(new Map([...appends, [key, longer]]), orders, others);
    }
  }
}

/** How many elements that were read may be of several transactions. */
export function countRepeated(table: TransactionTable): number {
  const { mops } = table;
  const orders = appendOrders(table);
  let count = 0;
  for (let key = 0; key < mops.keys.length; key += 1) {
    for (const value of seenList(table, orders, key)) {
      if (writesOf(mops, key, mops.values.code(value)).length > 1) count += 1;
    }
  }
  return count;
}

/** The longest list of a key that counts. */
function seenList({ mops }: TransactionTable, { longest }: AppendOrders, key: number) {
  const read = longest[key]!;
  return read < 0 ? [] : mops.lists.of(read);
}

/** How much of the longest list all others agree with, as far as they go. */
function agreedLength(table: TransactionTable, orders: AppendOrders, key: number): number {
  const { mops } = table;
  const { counts, isPrefix, longest } = orders;
  let agreed = mops.lists.lengthOf(longest[key]!);
  for (let read = 0; read < mops.count; read += 1) {
    if (mops.key[read] !== key || counts[read] === 0 || isPrefix[read] === 1) continue;
    agreed = Math.min(agreed, sharedWith(table, orders, read));
  }
  return agreed;
}

function namesOf(table: TransactionTable): Names {
  const { mops } = table;
  const names = new Map<number, Json>();
  for (const appends of mops.sameWrites.values()) {
    const counts = new Map<number, number>();
    for (const append of appends) {
      const txn = mops.txn[append]!;
      const count = (counts.get(txn) ?? 0) + 1;
      counts.set(txn, count);
      const recorded = recordedMops(table, txn)[append - table.firstMop[txn]!] as readonly Json[];
      const by = `by #${opIndex(table, txn)}${count > 1 ? ` (${count})` : ''}`;
      // Elements of a key are of one type; what is new is of another, so that it is none of them.
      const value = recorded[2]!;
      names.set(append, typeof value === 'string' ? [value, by] : `${show(value)} ${by}`);
    }
  }
  return names;
}

function withNames(table: TransactionTable, names: Names): TransactionTable {
  const { mops } = table;
  const code = mops.code.slice();
  for (const [append, name] of names) code[append] = mops.values.code(name);
  return recoded(table, code);
}

/** Every list shows then whose append each repeated element was. */
function withAppends(
  table: TransactionTable,
  base: TransactionTable,
  names: Names,
  appends: Appends,
): TransactionTable {
  const { mops } = table;
  const lists = mops.lists.map((list, read) => {
    const behind = appends.get(mops.key[read]!);
    return behind === undefined ? list : renamed(table, mops.key[read]!, list, behind, names);
  });
  return { ...base, mops: { ...base.mops, lists } };
}

function renamed(
  { mops }: TransactionTable,
  key: number,
  list: readonly Json[],
  behind: readonly number[],
  names: Names,
): readonly Json[] {
  let isSame = true;
  const shown = new Set<number>();
  return list.map((value, place) => {
    const code = mops.values.code(value);
    const append = behind[place] ?? -1;
    isSame &&= append >= 0 ? mops.code[append] === code : mops.writes.get(key, code) < 0;
    if (isSame) {
      shown.add(append);
      return names.get(append) ?? value;
    }
    // Beyond what is explained; where lists contradict each other it does not matter who it was.
    const writes = writesOf(mops, key, code);
    if (writes.length < 2 || place >= behind.length) return value;
    const other = writes.find((write) => !shown.has(write)) ?? writes[0]!;
    shown.add(other);
    return names.get(other) ?? value;
  });
}

/** Steps between two looks at the time. */
const STEPS = 4096;

/** Finds out who can have appended the elements of a list. */
class ListExplainer {
  readonly #table: TransactionTable;
  readonly #pulse: () => void;
  /** Per append: the next one of its transaction to that key, or -1; and 1 if it is the first. */
  readonly #next: Int32Array;
  readonly #isFirst: Uint8Array;

  constructor(table: TransactionTable, pulse: () => void) {
    const { mops } = table;
    this.#table = table;
    this.#pulse = pulse;
    this.#next = new Int32Array(mops.count).fill(-1);
    this.#isFirst = new Uint8Array(mops.count);
    for (let mop = 0; mop < mops.count; mop += 1) {
      if (mops.kind[mop] !== WRITE) continue;
      let before = mops.previous[mop]!;
      while (before >= 0 && mops.kind[before] !== WRITE) before = mops.previous[before]!;
      if (before < 0) this.#isFirst[mop] = 1;
      else this.#next[before] = mop;
    }
  }

  /**
   * The appends behind a list, of which the beginning is known. Only what all reads agree on has to
   * be explained. If nothing does, because appends came between those of one transaction or are
   * missing, indeterminate transactions count as failed, as read-uncommitted allows. Failing that,
   * there is one way that comes near. Outcomes from `aborted` on count as failed.
   */
  *explain(
    key: number,
    list: readonly Json[],
    agreed: number,
    known: readonly number[],
    aborted: number = FAIL,
  ): Generator<readonly number[]> {
    const { mops } = this.#table;
    const codes = list.map((value) => mops.values.code(value));
    const chosen = [...known];
    const used = new Set(chosen);
    const open: number[][] = [];
    if (known.length < agreed)
      open.push(this.#candidates(key, codes[known.length]!, chosen, used, aborted));
    let isExplained = false;
    for (let step = 1; open.length > 0; step += 1) {
      if (step % STEPS === 0) this.#pulse();
      if (chosen.length === known.length + open.length) used.delete(chosen.pop()!);
      const append = open.at(-1)!.pop();
      if (append === undefined) {
        open.pop();
        continue;
      }
      chosen.push(append);
      used.add(append);
      if (chosen.length < agreed) {
        open.push(this.#candidates(key, codes[chosen.length]!, chosen, used, aborted));
        continue;
      }
      isExplained = true;
      yield this.#anyAppends(key, codes, chosen);
    }
    if (isExplained) return;
    if (aborted === FAIL) yield* this.explain(key, list, agreed, known, INFO);
    else yield this.#anyAppends(key, codes, known);
  }

  /** Who can have appended the next element, the likeliest last; -1 for nobody who took effect. */
  #candidates(
    key: number,
    code: number,
    chosen: readonly number[],
    used: ReadonlySet<number>,
    aborted: number,
  ): number[] {
    const { mops, outcome } = this.#table;
    const writes = writesOf(mops, key, code);
    const isAborted = (write: number): boolean => outcome[mops.txn[write]!]! >= aborted;
    if (writes.every(isAborted)) return [writes.find((one) => !used.has(one)) ?? writes[0] ?? -1];
    const last = chosen.findLast((one) => one >= 0 && !isAborted(one)) ?? -1;
    const due = last < 0 ? -1 : this.#next[last]!;
    if (due >= 0) return mops.code[due] === code ? [due] : [];
    return writes
      .filter((write) => this.#isFirst[write] === 1 && !used.has(write))
      .sort((a, b) => Math.abs(b - last) - Math.abs(a - last));
  }

  #anyAppends(key: number, codes: readonly number[], known: readonly number[]): readonly number[] {
    const chosen = [...known];
    const used = new Set(chosen);
    for (const code of codes.slice(known.length)) {
      const writes = writesOf(this.#table.mops, key, code);
      const append = writes.find((write) => !used.has(write)) ?? writes[0] ?? -1;
      chosen.push(append);
      used.add(append);
    }
    return chosen;
  }
}
