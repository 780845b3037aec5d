// Detects a host that is too busy to let the system recover, or that was suspended meanwhile.

import { type Clock, sleep } from '../../base/clock.ts';
import { processorShare } from '../../base/host/processor-share.ts';
import type { Remote } from '../../runtime/abilities/remote.ts';

/** Two busy processes on each processor still leave this share to a third. */
const SHARE_MIN = 0.3;
/** A sample itself uses the processor. The median of five ignores two brief peaks of load. */
const SAMPLES = 5;
/** Shorter delays of a timer also come from garbage collection and ordinary scheduling. */
const LATE_MS_MIN = 250;
/**
 * If the host stalled for more of the wait than this, the system did not get the time that its
 * limit allows. A single brief stall must not excuse a failed recovery.
 */
const LATE_SHARE_MAX = 0.25;

export class Starvation {
  readonly #limitMs: number;
  readonly #measure: () => number;
  readonly #shares: number[] = [];
  readonly #measureRemote: Remote['processorShare'] | undefined;
  readonly #remoteShares: number[] = [];
  #waitedMs = 0;
  #lateMs = 0;

  /** `limitMs` is the longest wait. A quick recovery takes no sample. */
  constructor(
    limitMs: number,
    measureRemote?: Remote['processorShare'],
    measure: () => number = processorShare,
  ) {
    this.#limitMs = limitMs;
    this.#measure = measure;
    this.#measureRemote = measureRemote;
  }

  /** Takes each pause of the wait, with its planned and its actual length. */
  paused(plannedMs: number, actualMs: number): void {
    this.#waitedMs += actualMs;
    if (actualMs - plannedMs >= LATE_MS_MIN) this.#lateMs += actualMs - plannedMs;
    const due = Math.floor((this.#waitedMs / this.#limitMs) * (SAMPLES + 1));
    if (due <= this.#shares.length) return;
    this.#shares.push(this.#measure());
    // The runtime itself reports an engine that does not answer.
    this.#measureRemote?.().then(
      (share) => this.#remoteShares.push(share),
      () => undefined,
    );
  }

  /** For a wait that has no pauses of its own. Samples until the limit has passed, or `signal` aborts. */
  async watch(clock: Clock, signal: AbortSignal): Promise<void> {
    const pauseMs = this.#limitMs / (SAMPLES + 1);
    while (this.#waitedMs < this.#limitMs) {
      const before = clock.now();
      await sleep(clock, pauseMs, signal);
      if (signal.aborted) return;
      this.paused(pauseMs, (clock.now() - before) / 1e6);
    }
  }

  /** Null if this machine and the engine's machine had enough processor time. */
  get evidence(): string | null {
    if (this.#lateMs > this.#waitedMs * LATE_SHARE_MAX) {
      return `Ordeal itself was held up for ${(this.#lateMs / 1000).toFixed(1)} s`;
    }
    return (
      shortage('a process', this.#shares) ??
      shortage('a process on the engine’s machine', this.#remoteShares)
    );
  }
}

function shortage(subject: string, shares: readonly number[]): string | null {
  const median = shares.toSorted((a, b) => a - b)[(shares.length - 1) >> 1] ?? 1;
  return median < SHARE_MIN ? `${subject} got ${Math.round(median * 100)} % of a processor` : null;
}
