// Micro-operations as columns. List-append transactions are made of `['append', key, value]` and
// `['r', key, list | null]`; register transactions of `['w', key, value]` and
// `['r', key, value | null]`.

import type { Json } from '../../src/base/json.ts';
import type { ValueInterner } from './interner.ts';
import type { ReadLists } from './read-lists.ts';
import type { WriteIndex } from './write-index.ts';

export const READ = 0;
export const WRITE = 1;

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

export interface MicroOpColumns {
  readonly count: number;
  readonly writeCount: number;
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
  readonly writes: WriteIndex;
  /**
   * Where several transactions wrote a value to a key: all those writes, by the one in `writes`. A
   * read of such a value can be traced to none of them for sure.
   */
  readonly sameWrites: ReadonlyMap<number, readonly number[]>;
}
