// Who must commit before whom, because somebody knew of the one and was shown the other. Each
// obligation remembers the read that it comes from, so that it can be explained.

import { int32Column } from '../elle/large-columns.ts';
import { TooLarge } from '../elle/malformed.ts';
import type { Successors } from './short-cycle.ts';

/** A gigabyte and a half of obligations. */
const OBLIGATIONS_MAX = 2 ** 27;

/** A read of the initial state of a key by somebody who knew of a writer of it. */
export interface MissedWrite {
  readonly read: number;
  readonly writer: number;
}

export class Obligations {
  /** What no order can mend, because nothing is before the initial state. */
  missed: MissedWrite | undefined;
  #from = int32Column(1024);
  #to = int32Column(1024);
  #read = int32Column(1024);
  #count = 0;

  /** `known` commits before `shown`, the writer that `read` returned; -1 for the initial state. */
  add(known: number, shown: number, read: number): void {
    if (shown < 0) {
      this.missed ??= { read, writer: known };
      return;
    }
    if (this.#count === this.#from.length) {
      if (this.#count * 2 > OBLIGATIONS_MAX) {
        throw new TooLarge(
          `more than ${OBLIGATIONS_MAX / 2} pairs of writers would have to be ordered`,
        );
      }
      this.#from = grown(this.#from);
      this.#to = grown(this.#to);
      this.#read = grown(this.#read);
    }
    this.#from[this.#count] = known;
    this.#to[this.#count] = shown;
    this.#read[this.#count] = read;
    this.#count += 1;
  }

  /** As a graph over `count` transactions. */
  successors(count: number): Successors {
    const start = int32Column(count + 1);
    for (let i = 0; i < this.#count; i += 1) start[this.#from[i]! + 1]! += 1;
    for (let txn = 0; txn < count; txn += 1) start[txn + 1]! += start[txn]!;
    const place = start.slice();
    const to = int32Column(this.#count);
    for (let i = 0; i < this.#count; i += 1) {
      const from = this.#from[i]!;
      to[place[from]!] = this.#to[i]!;
      place[from]! += 1;
    }
    return { start, to };
  }

  /** The read that an obligation between the two comes from, or -1. */
  readBetween(known: number, shown: number): number {
    for (let i = 0; i < this.#count; i += 1) {
      if (this.#from[i] === known && this.#to[i] === shown) return this.#read[i]!;
    }
    return -1;
  }
}

function grown(column: Int32Array): Int32Array<ArrayBuffer> {
  const longer = int32Column(column.length * 2);
  longer.set(column);
  return longer;
}
