// Computation takes no virtual time, so a program that polls instead of waiting would stop the
// clock. This module makes polling take time.

import type { Channel } from './channel.ts';

/** The price of each way to poll, roughly in proportion to its real cost. */
export const COST = { clockRead: 1, job: 1, immediate: 5, call: 10 } as const;

/** How much a program can poll in one instant. */
const BUDGET = 2_000;
const STEP_NS_MIN = 1e6;
/** Steps grow to this share of the time spent polling, so that a long wait needs few turns. */
const STEP_SHARE = 0.01;
const CALLBACK_SECONDS_MAX = 60;

export class BusyTime {
  readonly #channel: Channel;
  #instantNs = 0;
  #spent = 0;
  #callbackNs = 0;
  #loopNs = 0;

  constructor(channel: Channel) {
    this.#channel = channel;
  }

  /** Accounts for polling within a callback, which blocks the process. */
  spin(cost: number): void {
    if (!this.#isExhaustedBy(cost)) return;
    const stepNs = stepAfter(this.#callbackNs);
    this.#callbackNs += stepNs;
    if (this.#callbackNs > CALLBACK_SECONDS_MAX * 1e9) {
      this.#channel.end(
        'stuck',
        `it is probably in an endless loop: it polled for ${CALLBACK_SECONDS_MAX} virtual seconds without returning to its event loop`,
      );
    }
    this.#channel.sleep(stepNs);
  }

  /** Accounts for an iteration of a busy event loop. Returns the nanoseconds to wait. */
  iterate(cost: number): number {
    this.#callbackNs = 0;
    if (!this.#isExhaustedBy(cost)) return 0;
    const stepNs = stepAfter(this.#loopNs);
    // The limit keeps the steps at 10 ms, because other immediates are delayed as well.
    this.#loopNs = Math.min(this.#loopNs + stepNs, 1e9);
    return stepNs;
  }

  /** The event loop has nothing to do. */
  rest(): void {
    this.#callbackNs = 0;
    this.#loopNs = 0;
  }

  #isExhaustedBy(cost: number): boolean {
    if (this.#instantNs !== this.#channel.nowNs) {
      this.#instantNs = this.#channel.nowNs;
      this.#spent = 0;
    }
    this.#spent += cost;
    return this.#spent > BUDGET;
  }
}

function stepAfter(busyNs: number): number {
  return Math.max(STEP_NS_MIN, Math.floor(busyNs * STEP_SHARE));
}
