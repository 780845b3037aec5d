// What is balanced: does one request after the other, and says no where it has too many, or is not
// to have any.

import type { Json } from '../../src/base/json.ts';
import type { NodeEnv } from '../../src/node/types.ts';
import { StableState } from '../wire/stable-state.ts';

const WAITING_MAX = 100;

/** `done` with the answer, or why there is none. */
export type Worked =
  | { readonly done: Json; readonly refused?: never }
  | { readonly done?: never; readonly refused: 'drained' | 'full' };

/** Whether it takes requests, and how often that has changed. */
export type Taking = { readonly isDrained: boolean; readonly changes: number };

export class Worker {
  readonly #env: NodeEnv;
  readonly #workMs: number;
  readonly #disk: StableState<Taking>;
  #taking: Taking = { isDrained: false, changes: 0 };
  #waiting = 0;
  /** By the node's monotonic clock. */
  #freeAt = 0;

  constructor(env: NodeEnv, workMs: number) {
    this.#env = env;
    this.#workMs = workMs;
    this.#disk = new StableState(env, () => this.#taking);
  }

  /** Throws `CorruptRecordError` where its disk is damaged. */
  start(): void {
    this.#taking = this.#disk.load() ?? this.#taking;
  }

  get taking(): Taking {
    return this.#taking;
  }

  /** Requests that it has and has not done. */
  get waiting(): number {
    return this.#waiting;
  }

  /**
   * From then on, whatever happens, it takes no requests, or takes them again. False where there
   * were other changes than these before: a message that comes late undoes no later one.
   */
  drain(isDrained: boolean, changes: number, noted: () => void): boolean {
    if (this.#taking.isDrained !== isDrained) {
      if (this.#taking.changes !== changes) return false;
      this.#taking = { isDrained, changes: changes + 1 };
    }
    if (this.#env.bugs.has('forgotten-drain')) noted();
    else this.#disk.changed(noted);
    return true;
  }

  work(value: Json, answer: (worked: Worked) => void): void {
    const { clock, bugs } = this.#env;
    const isOut = this.#taking.isDrained && !bugs.has('polite-worker');
    if (isOut || this.#waiting === WAITING_MAX) {
      answer({ refused: isOut ? 'drained' : 'full' });
      return;
    }
    const now = clock.monotonic();
    this.#freeAt = Math.max(now, this.#freeAt) + this.#workMs;
    this.#waiting++;
    clock.setTimer(this.#freeAt - now, () => {
      this.#waiting--;
      answer({ done: value });
    });
  }
}
