// Fills the columns of micro-operations, and enforces the rules that they must obey.

import { canonicalJson, type Json } from '../../src/base/json.ts';
import {
  APPEND_NAME,
  MICRO_OP_WIDTH,
  READ_NAME,
  WRITE_NAME,
} from '../../src/history/packed/micro-op-layout.ts';
import type { PackedTransactions } from '../../src/history/packed/packed-transactions.ts';
import { DIRECT_LIMIT, NIL_CODE, ValueInterner } from './interner.ts';
import { int32Column } from './large-columns.ts';
import { MalformedHistory } from './malformed.ts';
import { type MicroOpColumns, READ, type TransactionKind, WRITE } from './micro-ops.ts';
import { ReadLists } from './read-lists.ts';
import { emptyWriteIndex, type WriteIndex } from './write-index.ts';

/** The outcome code of an operation that certainly did not happen; see transactions.ts. */
const FAIL = 2;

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
  /** A cache of `#keyIds` for keys that are small integers: the id plus 1, or 0. */
  readonly #smallKeyIds: Int32Array;
  readonly #compoundKeyIds = new Map<string, number>();
  /** Per key: its latest micro-operation so far, in any transaction. */
  readonly #latest: number[] = [];
  /** Per key: the type of what is written to it. */
  readonly #valueType: string[] = [];
  readonly #values = new ValueInterner();
  /** Per key: the range of the codes written to it. */
  readonly #lowest: number[] = [];
  readonly #highest: number[] = [];
  #writeCount = 0;
  #keyType: string | undefined;
  readonly #sameWrites = new Map<number, number[]>();

  constructor(kind: TransactionKind, mopCount: number, outcome: Uint8Array) {
    this.#transactionKind = kind;
    this.#outcome = outcome;
    this.#kind = new Uint8Array(mopCount);
    this.#txn = int32Column(mopCount);
    this.#key = int32Column(mopCount);
    this.#code = int32Column(mopCount).fill(NIL_CODE);
    this.#previous = int32Column(mopCount);
    this.#intermediate = new Uint8Array(mopCount);
    this.#readNull = new Uint8Array(mopCount);
    this.#lists = new ReadLists(kind === 'list-append' ? mopCount : 0);
    this.#smallKeyIds = int32Column(mopCount);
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
      this.#link(txn, first + offset, first, this.#keyId(index, recorded[1]));
      this.#apply(index, first + offset, recorded[0], recorded[2]);
    }
  }

  /** The same for a packed transaction. Small integers and lists need no decoding. */
  readPacked(
    txn: number,
    index: number,
    packed: PackedTransactions,
    handle: number,
    first: number,
  ): void {
    const page = packed.pageOf(handle);
    const end = first + packed.sizeOf(handle);
    const hasLists = this.#transactionKind === 'list-append';
    const writeName = hasLists ? APPEND_NAME : WRITE_NAME;
    const smallKeyIds = this.#smallKeyIds;
    for (let mop = first, at = packed.startOf(handle); mop < end; mop += 1, at += MICRO_OP_WIDTH) {
      const name = page[at]!;
      const keyCode = page[at + 1]!;
      const code = page[at + 2]!;
      const isSmallKey = keyCode >= 0 && keyCode < smallKeyIds.length;
      let key = isSmallKey ? smallKeyIds[keyCode]! - 1 : -1;
      if (key < 0) {
        key = this.#keyId(index, packed.codes.value(keyCode));
        if (isSmallKey) smallKeyIds[keyCode] = key + 1;
      }
      this.#link(txn, mop, first, key);
      const isSmall = code >= 0 && code < DIRECT_LIMIT;
      if (name < 0 && hasLists) this.#lists.set(mop, packed.sharedList(code), ~name);
      else if (isSmall && name === READ_NAME && !hasLists) this.#code[mop] = code;
      else if (isSmall && name === writeName && this.#valueType[key] === 'number') {
        this.#addWrite(mop, key, code);
      } else {
        const recorded = packed.microOpAt(page, at);
        this.#apply(index, mop, recorded[0], recorded[2]);
      }
    }
  }

  /** Call it once, after the last transaction. */
  columns(): MicroOpColumns {
    return {
      count: this.#kind.length,
      writeCount: this.#writeCount,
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
      writes: this.#indexWrites(),
      sameWrites: this.#sameWrites,
    };
  }

  #link(txn: number, mop: number, first: number, key: number): void {
    this.#txn[mop] = txn;
    this.#key[mop] = key;
    const latest = this.#latest[key]!;
    this.#previous[mop] = latest >= first ? latest : -1;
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
    this.#valueType.push('');
    this.#lowest.push(NIL_CODE);
    this.#highest.push(-NIL_CODE);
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
    this.#valueType[key] ||= typeof value;
    const expected = this.#valueType[key];
    if (typeof value !== expected) {
      throw new MalformedHistory(
        index,
        `it writes the ${typeof value} ${JSON.stringify(value)} to key ` +
          `${JSON.stringify(this.#keys[key])}, whose values are of type ${expected}`,
      );
    }
    this.#addWrite(mop, key, this.#values.code(value));
  }

  #addWrite(mop: number, key: number, code: number): void {
    this.#kind[mop] = WRITE;
    this.#code[mop] = code;
    for (let before = this.#previous[mop]!; before >= 0; before = this.#previous[before]!) {
      if (this.#kind[before] === WRITE) {
        this.#intermediate[before] = 1;
        break;
      }
    }
    this.#writeCount += 1;
    this.#lowest[key] = Math.min(this.#lowest[key]!, code);
    this.#highest[key] = Math.max(this.#highest[key]!, code);
  }

  #indexWrites(): WriteIndex {
    const writes = emptyWriteIndex(this.#lowest, this.#highest, this.#writeCount);
    const [kind, key, code] = [this.#kind, this.#key, this.#code];
    for (let mop = 0; mop < kind.length; mop += 1) {
      const other = kind[mop] === WRITE ? writes.add(key[mop]!, code[mop]!, mop) : -1;
      if (other >= 0) this.#addSameWrite(writes, other, mop);
    }
    return writes;
  }

  /**
   * A write that certainly did not happen counts only where no other one wrote the value; and a
   * register may take a value again within one transaction, where the last write counts.
   */
  #addSameWrite(writes: WriteIndex, other: number, mop: number): void {
    const [key, code] = [this.#key[mop]!, this.#code[mop]!];
    if (this.#outcome[this.#txn[mop]!] === FAIL) return;
    if (this.#outcome[this.#txn[other]!] === FAIL) {
      writes.replace(key, code, mop);
      return;
    }
    const same = this.#sameWrites.get(other) ?? [other];
    this.#sameWrites.delete(other);
    if (this.#transactionKind === 'rw-register' && this.#txn[same.at(-1)!] === this.#txn[mop]) {
      same.pop();
    }
    same.push(mop);
    writes.replace(key, code, same[0]!);
    if (same.length > 1) this.#sameWrites.set(same[0]!, same);
  }
}
