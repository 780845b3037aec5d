// Holds the messages of other nodes back while a node starts. Many programs handle each message in
// a thread of its own, and would answer one that closely follows `init` before they know their id.

import type { Clock, ClockTimer } from '../../base/clock.ts';

/** A node may wait for another's message before it answers `init`, so the hold has to end. */
const HOLD_MS_MAX = 5_000;

export class StartHold {
  readonly #clock: Clock;
  readonly #held: (() => void)[] = [];
  #timer: ClockTimer | undefined;
  #isReleased = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Keeps a delivery for later; false once the hold is released. */
  keep(deliver: () => void): boolean {
    if (this.#isReleased) return false;
    this.#timer ??= this.#clock.setTimer(HOLD_MS_MAX, () => this.release());
    this.#held.push(deliver);
    return true;
  }

  release(): void {
    if (this.#isReleased) return;
    this.#isReleased = true;
    this.#timer?.cancel();
    for (const deliver of this.#held.splice(0)) deliver();
  }
}
