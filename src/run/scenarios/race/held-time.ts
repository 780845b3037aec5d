// Measures the time during which a race holds any thread, so that time limits can leave it out.

import type { Clock } from '../../../base/clock.ts';

export class HeldTime {
  readonly #clock: Clock;
  /** Includes the rest of the current holds. Overlapping holds count once. */
  #totalNs = 0;
  #endsAt = Number.NEGATIVE_INFINITY;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** A clock that stands still during holds, in nanoseconds. */
  get freeNs(): number {
    return Math.max(this.#clock.now(), this.#endsAt) - this.#totalNs;
  }

  /** The time since the last hold ended; negative during one. */
  get quietMs(): number {
    return (this.#clock.now() - this.#endsAt) / 1e6;
  }

  begin(lengthMs: number): void {
    const now = this.#clock.now();
    const from = Math.max(now, this.#endsAt);
    this.#endsAt = Math.max(from, now + lengthMs * 1e6);
    this.#totalNs += this.#endsAt - from;
  }

  releaseAll(): void {
    const leftNs = Math.max(0, this.#endsAt - this.#clock.now());
    this.#totalNs -= leftNs;
    this.#endsAt -= leftNs;
  }
}
