// Finds the write of a value to a key. Jepsen and Ordeal number the values of each key 1, 2, 3 …,
// and such values need no hashing: a table indexed by value is several times smaller and faster.

import { PairIndex } from './interner.ts';
import { int32Column } from './large-columns.ts';

/** A map from (key id, value code) to a micro-operation. */
export type WriteIndex = Pick<PairIndex, 'get' | 'add' | 'replace'>;

/** Up to this density, the direct table is smaller than a hash table. */
const SLOTS_PER_WRITE_MAX = 4;

/**
 * An empty index for `writeCount` writes. The codes written to key k must lie between `lowest[k]`
 * and `highest[k]`.
 */
export function emptyWriteIndex(
  lowest: readonly number[],
  highest: readonly number[],
  writeCount: number,
): WriteIndex {
  const start = int32Column(lowest.length + 1);
  for (let key = 0; key < lowest.length; key += 1) {
    const end = start[key]! + Math.max(0, highest[key]! - lowest[key]! + 1);
    if (end > writeCount * SLOTS_PER_WRITE_MAX) return new PairIndex(writeCount);
    start[key + 1] = end;
  }
  return new DirectIndex(Int32Array.from(lowest), start);
}

class DirectIndex implements WriteIndex {
  readonly #lowest: Int32Array;
  /** The slots of key k are start[k] up to start[k + 1]. */
  readonly #start: Int32Array;
  readonly #mops: Int32Array;

  constructor(lowest: Int32Array, start: Int32Array) {
    this.#lowest = lowest;
    this.#start = start;
    this.#mops = int32Column(start[lowest.length]!).fill(-1);
  }

  get(key: number, code: number): number {
    const first = this.#start[key]!;
    const offset = code - this.#lowest[key]!;
    return offset >= 0 && offset < this.#start[key + 1]! - first ? this.#mops[first + offset]! : -1;
  }

  add(key: number, code: number, mop: number): number {
    const before = this.get(key, code);
    if (before < 0) this.replace(key, code, mop);
    return before;
  }

  replace(key: number, code: number, mop: number): void {
    this.#mops[this.#start[key]! + code - this.#lowest[key]!] = mop;
  }
}
