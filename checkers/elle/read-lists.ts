// The lists that reads returned. Many reads may share one array, each as a prefix of it.

import type { Json } from '../../src/base/json.ts';
import { sameValue } from './interner.ts';
import { int32Column } from './large-columns.ts';

type List = readonly Json[];

/** By micro-operation. An empty list stands for a read of null. */
export class ReadLists {
  readonly #shared: (List | undefined)[];
  readonly #lengths: Int32Array;

  constructor(mopCount: number) {
    this.#shared = new Array(mopCount);
    this.#lengths = int32Column(mopCount);
  }

  /** Records that the read returned the first `length` elements of `shared`. */
  set(read: number, shared: List, length: number = shared.length): void {
    this.#shared[read] = shared;
    this.#lengths[read] = length;
  }

  /** Whether the micro-operation is the read of a list. */
  has(mop: number): boolean {
    return this.#shared[mop] !== undefined;
  }

  /** May copy the list, so a loop over all reads should use the other methods. */
  of(read: number): List {
    const shared = this.#shared[read]!;
    const length = this.#lengths[read]!;
    return shared.length === length ? shared : shared.slice(0, length);
  }

  lengthOf(read: number): number {
    return this.#lengths[read]!;
  }

  /** `place` must be less than the length. */
  elementOf(read: number, place: number): Json {
    return this.#shared[read]![place]!;
  }

  /** The last element, or null if the list is empty. */
  lastOf(read: number): Json {
    const length = this.#lengths[read]!;
    return length === 0 ? null : this.elementOf(read, length - 1);
  }

  /** Takes constant time if the two reads share their array. */
  isPrefix(read: number, other: number): boolean {
    const length = this.#lengths[read]!;
    if (length > this.#lengths[other]!) return false;
    const list = this.#shared[read]!;
    const longer = this.#shared[other]!;
    if (list === longer) return true;
    for (let i = 0; i < length; i += 1) {
      if (list[i] !== longer[i] && !sameValue(list[i], longer[i])) return false;
    }
    return true;
  }

  /** The copy shares the lists themselves. */
  copy(): ReadLists {
    const copy = new ReadLists(this.#shared.length);
    this.#shared.forEach((shared, read) => {
      copy.set(read, shared!, this.#lengths[read]);
    });
    return copy;
  }

  /** A list that `change` returns as it is stays shared. */
  map(change: (list: List, read: number) => List): ReadLists {
    const changed = new ReadLists(this.#shared.length);
    this.#shared.forEach((shared, read) => {
      const before = this.of(read);
      const after = change(before, read);
      changed.set(read, after === before ? shared! : after, after.length);
    });
    return changed;
  }
}
