// Transactions as integers. A transaction is its number of micro-operations, followed by three
// integers for each: the name, the key and the value. Its handle is the row at which it starts.
//
// Reads of one key mostly return prefixes of one list. After [1 2] and [1 2 3], only [1 2 3] is
// stored, and the first read is "2 elements of that list". A read that diverges starts a new list.

import type { Json } from '../../base/json.ts';
import { IntColumn } from './paged-column.ts';
import { ValueCodes } from './value-codes.ts';

/** The names of micro-operations that can be packed, by number. */
export const MICRO_OP_NAMES: readonly string[] = ['r', 'w', 'append'];
export const READ_NAME = 0;
export const WRITE_NAME = 1;

const WIDTH = 3;
const ROWS_MAX = 2 ** 31 - 1 - WIDTH;

/** Stores the values of `txn` events. Call `begin`, add the micro-operations, and `commit`. */
export class PackedTransactions {
  readonly codes = new ValueCodes();
  /** A read of a list has the complement of its length as its name, and a list number as value. */
  readonly #rows = new IntColumn();
  /** These only grow, so the prefixes that earlier reads refer to never change. */
  readonly #lists: Json[][] = [];
  readonly #latestListOfKey = new Map<Json, number>();
  #committed = 0;
  #next = 0;

  /** Starts a transaction, and discards any that was not committed. */
  begin(): void {
    this.#rows.set(this.#committed, 0);
    this.#next = this.#committed + 1;
  }

  /** Adds a micro-operation other than the read of a list. `key` and `value` are codes. */
  add(name: number, key: number, value: number): void {
    const row = this.#next;
    if (row > ROWS_MAX) throw new RangeError('too many micro-operations');
    this.#rows.set(row, name);
    this.#rows.set(row + 1, key);
    this.#rows.set(row + 2, value);
    this.#next = row + WIDTH;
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
    const handle = this.#committed;
    this.#rows.set(handle, (this.#next - handle - 1) / WIDTH);
    this.#committed = this.#next;
    return handle;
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

  unpack(handle: number): Json[] {
    const mops = new Array<Json>(this.sizeOf(handle));
    for (let offset = 0; offset < mops.length; offset++) {
      const row = rowOfMicroOp(handle, offset);
      mops[offset] = [this.nameAt(row), this.keyAt(row), this.valueAt(row)];
    }
    return mops;
  }

  /** The number of micro-operations in a transaction. */
  sizeOf(handle: number): number {
    return this.#rows.get(handle);
  }

  nameAt(row: number): string {
    return MICRO_OP_NAMES[Math.max(READ_NAME, this.#rows.get(row))] as string;
  }

  keyAt(row: number): Json {
    return this.codes.value(this.#rows.get(row + 1)) as Json;
  }

  valueAt(row: number): Json {
    const length = this.listLengthAt(row);
    if (length >= 0) return this.sharedListAt(row).slice(0, length);
    return this.codes.value(this.#rows.get(row + 2)) as Json;
  }

  /** The length of the list that was read; negative for any other micro-operation. */
  listLengthAt(row: number): number {
    return ~this.#rows.get(row);
  }

  /** A list that starts with the list that was read. */
  sharedListAt(row: number): readonly Json[] {
    return this.#lists[this.#rows.get(row + 2)] as Json[];
  }
}

/** The row of a micro-operation, given its offset in the transaction. */
export function rowOfMicroOp(handle: number, offset: number): number {
  return handle + 1 + offset * WIDTH;
}

function isMicroOp(item: Json): boolean {
  return Array.isArray(item) && item.length === WIDTH && MICRO_OP_NAMES.includes(item[0]);
}

/** Appends to `list` until it starts with the elements; false if the two diverge. */
function extend(list: Json[], elements: readonly Json[], length: number): boolean {
  const common = Math.min(list.length, length);
  for (let i = 0; i < common; i++) if (!Object.is(list[i], elements[i])) return false;
  for (let i = common; i < length; i++) list.push(elements[i] as Json);
  return true;
}
