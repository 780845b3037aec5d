// Transactions as integers. A transaction is its number of micro-operations, followed by each of
// them (micro-op-layout.ts). It lies within one page, and its handle says where.
//
// Reads of one key mostly return prefixes of one list. After [1 2] and [1 2 3], only [1 2 3] is
// stored, and the first read is "2 elements of that list". A read that diverges starts a new list.

import type { Json } from '../../base/json.ts';
import { MICRO_OP_NAMES, MICRO_OP_WIDTH, READ_NAME } from './micro-op-layout.ts';
import { ValueCodes } from './value-codes.ts';

const PAGE_BITS = 16;
const PAGE_LENGTH = 1 << PAGE_BITS;
const PAGES_MAX = 2 ** (31 - PAGE_BITS);

/** Stores the values of `txn` events. Call `begin`, add the micro-operations, and `commit`. */
export class PackedTransactions {
  readonly codes = new ValueCodes();
  #page = new Int32Array(PAGE_LENGTH);
  readonly #pages: Int32Array[] = [this.#page];
  /** These only grow, so the prefixes that earlier reads refer to never change. */
  readonly #lists: Json[][] = [];
  readonly #latestListOfKey = new Map<Json, number>();
  /** Where the open transaction starts and ends in the last page. */
  #start = 0;
  #next = 0;

  /** Starts a transaction, and discards any that was not committed. */
  begin(): void {
    this.#next = this.#start + 1;
    if (this.#start >= PAGE_LENGTH) this.#turnPage();
  }

  /** Adds a micro-operation other than the read of a list. `key` and `value` are codes. */
  add(name: number, key: number, value: number): void {
    if (this.#next + MICRO_OP_WIDTH > this.#page.length) this.#turnPage();
    const page = this.#page;
    const at = this.#next;
    page[at] = name;
    page[at + 1] = key;
    page[at + 2] = value;
    this.#next = at + MICRO_OP_WIDTH;
  }

  /** Adds a read that returned the first `length` of `elements`, which the caller may reuse. */
  addListRead(key: number, elements: readonly Json[], length: number): void {
    const keyValue = this.codes.value(key) as Json;
    let number = this.#latestListOfKey.get(keyValue);
    if (number === undefined || !extend(this.#lists[number] as Json[], elements, length)) {
      number = this.#lists.push(elements.slice(0, length)) - 1;
      if (typeof keyValue !== 'object') this.#latestListOfKey.set(keyValue, number);
    }
    this.add(~length, key, number);
  }

  /** Returns the handle of the transaction. */
  commit(): number {
    const start = this.#start;
    this.#page[start] = (this.#next - start - 1) / MICRO_OP_WIDTH;
    this.#start = this.#next;
    return ((this.#pages.length - 1) << PAGE_BITS) | start;
  }

  /** Stores a non-empty list of `[name, key, value]` and returns its handle; otherwise -1. */
  pack(value: Json | undefined): number {
    if (!Array.isArray(value) || value.length === 0 || !value.every(isMicroOp)) return -1;
    this.begin();
    for (const mop of value as readonly (readonly [string, Json, Json])[]) {
      const key = this.codes.code(mop[1]);
      if (mop[0] === 'r' && Array.isArray(mop[2])) this.addListRead(key, mop[2], mop[2].length);
      else this.add(MICRO_OP_NAMES.indexOf(mop[0]), key, this.codes.code(mop[2]));
    }
    return this.commit();
  }

  unpack(handle: number): Json[][] {
    const page = this.pageOf(handle);
    const mops = new Array<Json[]>(this.sizeOf(handle));
    for (let i = 0, at = this.startOf(handle); i < mops.length; i++, at += MICRO_OP_WIDTH) {
      mops[i] = this.microOpAt(page, at);
    }
    return mops;
  }

  /**
   * Whether two transactions have the same codes, apart from the results of reads. False proves
   * nothing: equal values may have different codes, and a handle may be -1.
   */
  haveSameSteps(one: number, other: number): boolean {
    if (one < 0 || other < 0 || this.sizeOf(one) !== this.sizeOf(other)) return false;
    const a = this.pageOf(one);
    const b = this.pageOf(other);
    let i = this.startOf(one);
    let j = this.startOf(other);
    for (let left = this.sizeOf(one); left > 0; left--, i += MICRO_OP_WIDTH, j += MICRO_OP_WIDTH) {
      if (a[i + 1] !== b[j + 1]) return false;
      const areReads = (a[i] as number) <= READ_NAME && (b[j] as number) <= READ_NAME;
      if (!areReads && (a[i] !== b[j] || a[i + 2] !== b[j + 2])) return false;
    }
    return true;
  }

  /** The number of micro-operations in a transaction. */
  sizeOf(handle: number): number {
    return this.pageOf(handle)[this.startOf(handle) - 1] as number;
  }

  pageOf(handle: number): Int32Array {
    return this.#pages[handle >> PAGE_BITS] as Int32Array;
  }

  /** The position of a transaction's first micro-operation in its page. */
  startOf(handle: number): number {
    return (handle & (PAGE_LENGTH - 1)) + 1;
  }

  microOpAt(page: Int32Array, at: number): [name: string, key: Json, value: Json] {
    const name = page[at] as number;
    const key = this.codes.value(page[at + 1] as number) as Json;
    const value = page[at + 2] as number;
    if (name < 0) return ['r', key, this.sharedList(value).slice(0, ~name)];
    return [MICRO_OP_NAMES[name] as string, key, this.codes.value(value) as Json];
  }

  sharedList(number: number): readonly Json[] {
    return this.#lists[number] as Json[];
  }

  /** Moves the open transaction to a new page, which is larger than usual if it has to be. */
  #turnPage(): void {
    if (this.#start === 0) this.#pages.pop();
    if (this.#pages.length === PAGES_MAX) throw new RangeError('too many micro-operations');
    const length = this.#next - this.#start;
    const page = new Int32Array(Math.max(PAGE_LENGTH, 2 * length));
    page.set(this.#page.subarray(this.#start, this.#next));
    this.#pages.push(page);
    this.#page = page;
    this.#start = 0;
    this.#next = length;
  }
}

function isMicroOp(item: Json): boolean {
  return Array.isArray(item) && item.length === 3 && MICRO_OP_NAMES.includes(item[0]);
}

/** Appends to `list` until it starts with the elements; false if the two diverge. */
function extend(list: Json[], elements: readonly Json[], length: number): boolean {
  const common = Math.min(list.length, length);
  for (let i = 0; i < common; i++) if (!Object.is(list[i], elements[i])) return false;
  for (let i = common; i < length; i++) list.push(elements[i] as Json);
  return true;
}
