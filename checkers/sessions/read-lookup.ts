// Finds the reads of long transactions by their key.

import { PairIndex } from '../elle/interner.ts';
import { int32Column } from '../elle/large-columns.ts';
import type { Dependencies } from './dependencies.ts';

/**
 * Where a transaction read a key several times and was shown different writers, each of them must
 * be before the next one, so that only the next one is ever wanted.
 */
export class ReadLookup {
  readonly #dependencies: Dependencies;
  /** Numbers of reads, by transaction, key and place. */
  readonly #sorted: Int32Array;
  /** From key and transaction to the first slot of `sorted`. */
  readonly #slots: PairIndex;
  /** Per slot: the next one of the same transaction and key that shows another writer, or -1. */
  readonly #other: Int32Array;
  /** Per slot: the end of its transaction and key. */
  readonly #end: Int32Array;

  /** Only transactions with more than `few` reads can be asked for. */
  constructor(dependencies: Dependencies, few: number) {
    this.#dependencies = dependencies;
    const { count, readStart, readKey } = dependencies;
    const reads: Int32Array[] = [];
    let length = 0;
    for (let txn = 0; txn < count; txn += 1) {
      if (readStart[txn + 1]! - readStart[txn]! <= few) continue;
      const own = int32Column(readStart[txn + 1]! - readStart[txn]!);
      for (let i = 0; i < own.length; i += 1) own[i] = readStart[txn]! + i;
      reads.push(own.sort((a, b) => readKey[a]! - readKey[b]! || a - b));
      length += own.length;
    }
    this.#sorted = int32Column(length);
    this.#other = int32Column(length);
    this.#end = int32Column(length);
    this.#slots = new PairIndex(length);
    let offset = 0;
    for (const own of reads) {
      this.#sorted.set(own, offset);
      this.#link(offset, offset + own.length);
      offset += own.length;
    }
    this.#index();
  }

  /** Groups the slots of one transaction by key. */
  #link(start: number, end: number): void {
    const { readKey, readWriter } = this.#dependencies;
    for (let slot = end - 1; slot >= start; slot -= 1) {
      const read = this.#sorted[slot]!;
      const after = slot + 1 < end ? this.#sorted[slot + 1]! : -1;
      const isLast = after < 0 || readKey[after] !== readKey[read];
      this.#end[slot] = isLast ? slot + 1 : this.#end[slot + 1]!;
      if (isLast) this.#other[slot] = -1;
      else {
        const isSame = readWriter[after] === readWriter[read];
        this.#other[slot] = isSame ? this.#other[slot + 1]! : slot + 1;
      }
    }
  }

  #index(): void {
    const { count, readStart, readKey } = this.#dependencies;
    let txn = 0;
    for (let slot = 0; slot < this.#sorted.length; slot = this.#end[slot]!) {
      const read = this.#sorted[slot]!;
      while (txn < count && readStart[txn + 1]! <= read) txn += 1;
      this.#slots.add(readKey[read]!, txn, slot);
    }
  }

  /** The transaction's next read of the key, from `first` on, that shows another writer; or -1. */
  next(txn: number, key: number, first: number, writer: number): number {
    let low = this.#slots.get(key, txn);
    if (low < 0) return -1;
    const end = this.#end[low]!;
    let high = end;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.#sorted[middle]! < first) low = middle + 1;
      else high = middle;
    }
    if (low === end) return -1;
    if (this.#dependencies.readWriter[this.#sorted[low]!] === writer) low = this.#other[low]!;
    return low < 0 ? -1 : this.#sorted[low]!;
  }
}
