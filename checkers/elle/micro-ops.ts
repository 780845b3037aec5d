// Micro-operations as columns, and the rules they must obey. List-append transactions are made of
// `['append', key, value]` and `['r', key, list | null]`; register transactions of `['w', key,
// value]` and `['r', key, value | null]`.

import { canonicalJson, type Json } from '../../src/base/json.ts';
import {
  type PackedTransactions,
  rowOfMicroOp,
} from '../../src/history/packed/packed-transactions.ts';
import { NIL_CODE, PairIndex, ValueInterner } from './interner.ts';
import { int32Column } from './large-columns.ts';
import { MalformedHistory } from './malformed.ts';
import { ReadLists } from './read-lists.ts';

export type TransactionKind = 'list-append' | 'rw-register';

/**
 * Whether a read shows what its transaction had written before, be it overwritten since: then it
 * need not have seen anybody else.
 */
export function showsOwnWrite(mops: MicroOpColumns, read: number): boolean {
  for (let before = mops.previous[read]!; before >= 0; before = mops.previous[before]!) {
    if (mops.kind[before] === WRITE && mops.code[before] === mops.code[read]) return true;
  }
  return false;
}

/** All writes of a value to a key: one, if values are unique. */
export function writesOf(mops: MicroOpColumns, key: number, code: number): readonly number[] {
  const write = mops.writes.get(key, code);
  return write < 0 ? [] : (mops.sameWrites.get(write) ?? [write]);
}

export const READ = 0;
export const WRITE = 1;

/** The outcome code of an operation that certainly did not happen; see transactions.ts. */
const FAIL = 2;

export interface MicroOpColumns {
  readonly count: number;
  /** READ or WRITE (a write of a register, or an append). */
  readonly kind: Uint8Array;
  readonly txn: Int32Array;
  /** Key id; `keys[id]` is the key. */
  readonly key: Int32Array;
  /** Code of the value written, or of the register value read. */
  readonly code: Int32Array;
  /** The micro-operation on the same key before this one in its transaction, or -1. */
  readonly previous: Int32Array;
  /** 1 on a write that its transaction overwrites or appends after. */
  readonly intermediate: Uint8Array;
  readonly lists: ReadLists;
  /** 1 on a read of null that was recorded as null, not as an empty list. */
  readonly readNull: Uint8Array;
  readonly keys: readonly Json[];
  readonly values: ValueInterner;
  /** (key, value) to the micro-operation that wrote it; to one of them if there are several. */
  readonly writes: PairIndex;
  /**
   * Where several transactions wrote a value to a key: all those writes, by the one in `writes`. A
   * read of such a value can be traced to none of them for sure.
   */
  readonly sameWrites: ReadonlyMap<number, readonly number[]>;
}

const EMPTY: readonly Json[] = [];

/** Fills the columns transaction by transaction. */
export class MicroOpReader {
  readonly #transactionKind: TransactionKind;
  readonly #outcome: Uint8Array;
  readonly #kind: Uint8Array;
  readonly #txn: Int32Array;
  readonly #key: Int32Array;
  readonly #code: Int32Array;
  readonly #previous: Int32Array;
  readonly #intermediate: Uint8Array;
  readonly #readNull: Uint8Array;
  readonly #lists: ReadLists;
  readonly #keys: Json[] = [];
  readonly #keyIds = new Map<Json, number>();
  readonly #compoundKeyIds = new Map<string, number>();
  /** Per key: its latest micro-operation so far, in any transaction. */
  readonly #latest: number[] = [];
  /** Per key: the type of what is written to it. */
  readonly #valueType: string[] = [];
  readonly #values = new ValueInterner();
  readonly #writes: PairIndex;
  #keyType: string | undefined;
  readonly #sameWrites = new Map<number, number[]>();

  constructor(kind: TransactionKind, mopCount: number, writeCount: number, outcome: Uint8Array) {
    this.#transactionKind = kind;
    this.#outcome = outcome;
    this.#kind = new Uint8Array(mopCount);
    this.#txn = int32Column(mopCount);
    this.#key = int32Column(mopCount);
    this.#code = int32Column(mopCount).fill(NIL_CODE);
    this.#previous = int32Column(mopCount).fill(-1);
    this.#intermediate = new Uint8Array(mopCount);
    this.#readNull = new Uint8Array(mopCount);
    this.#lists = new ReadLists(kind === 'list-append' ? mopCount : 0);
    this.#writes = new PairIndex(writeCount);
  }

  /**
   * Reads one transaction, whose first micro-operation has the number `first`. Throws
   * MalformedHistory, which names the event by `index`.
   */
  readTransaction(txn: number, index: number, mops: readonly Json[], first: number): void {
    for (let offset = 0; offset < mops.length; offset += 1) {
      const recorded = mops[offset];
      if (!Array.isArray(recorded) || recorded.length < 2 || recorded.length > 3) {
        throw new MalformedHistory(
          index,
          `micro-operation ${offset}: expected [name, key, value], got ${JSON.stringify(recorded)}`,
        );
      }
      this.#link(txn, index, first + offset, first, recorded[1]);
      this.#apply(index, first + offset, recorded[0], recorded[2]);
    }
  }

  /** The same for a packed transaction. */
  readPacked(
    txn: number,
    index: number,
    packed: PackedTransactions,
    handle: number,
    first: number,
  ): void {
    const size = packed.sizeOf(handle);
    const hasLists = this.#transactionKind === 'list-append';
    for (let offset = 0; offset < size; offset += 1) {
      const row = rowOfMicroOp(handle, offset);
      const mop = first + offset;
      this.#link(txn, index, mop, first, packed.keyAt(row));
      const length = hasLists ? packed.listLengthAt(row) : -1;
      if (length >= 0) this.#lists.set(mop, packed.sharedListAt(row), length);
      else this.#apply(index, mop, packed.nameAt(row), packed.valueAt(row));
    }
  }

  columns(): MicroOpColumns {
    return {
      count: this.#kind.length,
      kind: this.#kind,
      txn: this.#txn,
      key: this.#key,
      code: this.#code,
      previous: this.#previous,
      intermediate: this.#intermediate,
      lists: this.#lists,
      readNull: this.#readNull,
      keys: this.#keys,
      values: this.#values,
      writes: this.#writes,
      sameWrites: this.#sameWrites,
    };
  }

  #link(txn: number, index: number, mop: number, first: number, recorded: Json | undefined): void {
    const key = this.#keyId(index, recorded);
    this.#txn[mop] = txn;
    this.#key[mop] = key;
    const latest = this.#latest[key]!;
    if (latest >= first) this.#previous[mop] = latest;
    this.#latest[key] = mop;
  }

  #apply(index: number, mop: number, name: Json, value: Json | undefined): void {
    const write = this.#transactionKind === 'list-append' ? 'append' : 'w';
    if (name === 'r') this.#read(index, mop, value);
    else if (name === write) this.#write(index, mop, this.#key[mop]!, value);
    else {
      throw new MalformedHistory(
        index,
        `unknown micro-operation ${JSON.stringify(name)}; valid values: ${write}, r`,
      );
    }
  }

  #keyId(index: number, key: Json | undefined): number {
    if (key === undefined || key === null) throw new MalformedHistory(index, 'it has no key');
    const compound = typeof key === 'object' ? canonicalJson(key) : undefined;
    const known =
      compound === undefined ? this.#keyIds.get(key) : this.#compoundKeyIds.get(compound);
    if (known !== undefined) return known;
    this.#keyType ??= typeof key;
    if (typeof key !== this.#keyType) {
      throw new MalformedHistory(
        index,
        `key ${JSON.stringify(key)} is a ${typeof key}, but the keys before it are of type ` +
          `${this.#keyType}; all keys in a history must have the same type`,
      );
    }
    const id = this.#keys.length;
    this.#keys.push(key);
    this.#latest.push(-1);
    if (compound === undefined) this.#keyIds.set(key, id);
    else this.#compoundKeyIds.set(compound, id);
    return id;
  }

  #read(index: number, mop: number, value: Json | undefined): void {
    this.#kind[mop] = READ;
    this.#readNull[mop] = value === null || value === undefined ? 1 : 0;
    if (this.#transactionKind === 'rw-register') {
      this.#code[mop] = this.#values.code(value ?? null);
      return;
    }
    if (value !== null && value !== undefined && !Array.isArray(value)) {
      throw new MalformedHistory(
        index,
        `a read of a list must return a list or null, but it returned ${JSON.stringify(value)}`,
      );
    }
    // Without a completion nothing is known of what was read, whatever the invocation says.
    this.#lists.set(mop, value ?? EMPTY);
  }

  #write(index: number, mop: number, key: number, value: Json | undefined): void {
    if (value === null || value === undefined) {
      throw new MalformedHistory(index, 'it writes null, which is reserved for the initial state');
    }
    this.#valueType[key] ??= typeof value;
    const expected = this.#valueType[key];
    if (typeof value !== expected) {
      throw new MalformedHistory(
        index,
        `it writes the ${typeof value} ${JSON.stringify(value)} to key ` +
          `${JSON.stringify(this.#keys[key])}, whose values are of type ${expected}`,
      );
    }
    this.#kind[mop] = WRITE;
    const code = this.#values.code(value);
    this.#code[mop] = code;
    for (let before = this.#previous[mop]!; before >= 0; before = this.#previous[before]!) {
      if (this.#kind[before] === WRITE) {
        this.#intermediate[before] = 1;
        break;
      }
    }
    const other = this.#writes.add(key, code, mop);
    if (other >= 0) this.#addSameWrite(other, mop);
  }

  /**
   * A write that certainly did not happen counts only where no other one wrote the value; and a
   * register may take a value again within one transaction, where the last write counts.
   */
  #addSameWrite(other: number, mop: number): void {
    const [key, code] = [this.#key[mop]!, this.#code[mop]!];
    if (this.#outcome[this.#txn[mop]!] === FAIL) return;
    if (this.#outcome[this.#txn[other]!] === FAIL) {
      this.#writes.replace(key, code, mop);
      return;
    }
    const same = this.#sameWrites.get(other) ?? [other];
    this.#sameWrites.delete(other);
    if (this.#transactionKind === 'rw-register' && this.#txn[same.at(-1)!] === this.#txn[mop]) {
      same.pop();
    }
    same.push(mop);
    this.#writes.replace(key, code, same[0]!);
    if (same.length > 1) this.#sameWrites.set(same[0]!, same);
  }
}
