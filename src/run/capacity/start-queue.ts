// Staggers the starts of clusters. A start keeps the processors busy, and several at once could
// each exceed their health checks' limits.

import { availableParallelism, cpus } from 'node:os';
import pLimit, { type LimitFunction } from 'p-limit';
import { type Clock, createRealClock, sleep } from '../../base/clock.ts';

/** Three brokers that started at once on two cores all missed their health checks. */
const CORES_PER_START = 2;
/** The clusters may run on another machine, so idle processors only multiply the starts by this. */
const OVERLAP_MAX = 2;
/** Long enough for the kernel's counters, which advance in steps of 10 ms. */
const SAMPLE_MS = 500;
/** Less idle time than this also occurs on a fully loaded host. */
const IDLE_CORES_MIN = 0.25;

export interface Host {
  readonly clock: Clock;
  readonly cores: number;
  /** The total of all processors so far. */
  idleMs(): number;
}

function localHost(): Host {
  return {
    clock: createRealClock(),
    cores: availableParallelism(),
    idleMs: () => cpus().reduce((sum, { times }) => sum + times.idle, 0),
  };
}

export class StartQueue {
  readonly #host: Host;
  readonly #limit: LimitFunction;
  readonly #starting = new Set<AbortSignal>();

  constructor(host: Host = localHost()) {
    this.#host = host;
    this.#limit = pLimit(Math.max(1, Math.floor(host.cores / CORES_PER_START)));
  }

  get overlapMax(): number {
    return OVERLAP_MAX * this.#limit.concurrency;
  }

  /**
   * Resolves when it is this start's turn, which lasts until `started` or for `usualMs`. With
   * `mayOverlap`, it also ends when processors are idle, as they are during a cluster's first election.
   */
  turn(started: AbortSignal, usualMs: number, mayOverlap: boolean): Promise<void> {
    return new Promise((resolve) => {
      void this.#limit(() => {
        this.#starting.add(started);
        started.addEventListener('abort', () => this.#starting.delete(started));
        resolve();
        return mayOverlap
          ? this.#untilIdle(usualMs, started)
          : sleep(this.#host.clock, usualMs, started);
      });
    });
  }

  async #untilIdle(limitMs: number, started: AbortSignal): Promise<void> {
    const { clock, idleMs } = this.#host;
    const end = clock.now() + limitMs * 1e6;
    while (!started.aborted && clock.now() < end) {
      const [from, idleBeforeMs] = [clock.now(), idleMs()];
      await sleep(clock, SAMPLE_MS, started);
      const idleCores = ((idleMs() - idleBeforeMs) * 1e6) / (clock.now() - from);
      const hasRoom = this.#starting.size < this.overlapMax;
      if (hasRoom && idleCores >= IDLE_CORES_MIN) return;
    }
  }
}
