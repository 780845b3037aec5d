// Staggers the starts of clusters. A start keeps the processors busy, and several at once could
// each exceed their health checks' limits.

import { availableParallelism } from 'node:os';
import pLimit from 'p-limit';
import { createRealClock, sleep } from '../base/clock.ts';

const CORES_PER_START = 2;

export class StartQueue {
  readonly #limit = pLimit(Math.max(1, Math.floor(availableParallelism() / CORES_PER_START)));

  /** Resolves when it is this start's turn, which lasts until `started` or for `usualMs`. */
  turn(started: AbortSignal, usualMs: number): Promise<void> {
    return new Promise((resolve) => {
      void this.#limit(() => {
        resolve();
        return sleep(createRealClock(), usualMs, started);
      });
    });
  }
}
