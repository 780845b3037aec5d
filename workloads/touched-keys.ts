// The keys that a run has used, for its final reads. An overnight run has hundreds of thousands, so
// they are stored as numbers.

import { assert } from '../src/base/errors.ts';

/** Receives the key of each invoked operation. A `Set` is one. */
export interface KeySink {
  add(key: string): unknown;
}

/** A set of the keys `k1`, `k2` and so on, in the order of their first use. */
export class TouchedKeys implements KeySink {
  readonly #order: number[] = [];
  /** All keys up to this number were used, except those in `#skipped`. */
  #highest = 0;
  readonly #skipped = new Set<number>();

  get length(): number {
    return this.#order.length;
  }

  add(key: string): void {
    const number = Number(key.slice(1));
    if (number <= this.#highest && !this.#skipped.delete(number)) return;
    assert(key === `k${number}`, 'keys are numbered');
    while (this.#highest < number - 1) this.#skipped.add(++this.#highest);
    this.#highest = Math.max(this.#highest, number);
    this.#order.push(number);
  }

  slice(start: number, end: number): readonly string[] {
    return this.#order.slice(start, end).map((number) => `k${number}`);
  }
}
