// Counts completions and their latencies in a fixed number of intervals, in constant memory.

import type { OverviewInterval } from '../html/overview.ts';

const INTERVALS = 200;
/** Each bin of a latency histogram is this much wider than the previous one. */
const GROWTH = 1.04;
/** Enough for a latency of one day, in nanoseconds. */
const BINS = 820;

interface Counts {
  ok: number;
  fail: number;
  info: number;
  latencyNsMax: number;
  readonly histogram: Uint32Array;
}

export class IntervalCounts {
  readonly #intervalNs: number;
  readonly #counts: readonly Counts[] = Array.from({ length: INTERVALS }, () => {
    return { ok: 0, fail: 0, info: 0, latencyNsMax: 0, histogram: new Uint32Array(BINS) };
  });

  constructor(endNs: number) {
    this.#intervalNs = Math.max(1, endNs) / INTERVALS;
  }

  add(outcome: 'ok' | 'fail' | 'info', timeNs: number, latencyNs: number): void {
    const counts = this.#counts[Math.min(INTERVALS - 1, Math.floor(timeNs / this.#intervalNs))]!;
    counts[outcome]++;
    if (outcome !== 'ok') return;
    counts.latencyNsMax = Math.max(counts.latencyNsMax, latencyNs);
    const bin = Math.round(Math.log(Math.max(1, latencyNs)) / Math.log(GROWTH));
    counts.histogram[Math.min(BINS - 1, bin)]!++;
  }

  intervals(): OverviewInterval[] {
    return this.#counts.map((counts) => {
      const { ok, fail, info, latencyNsMax } = counts;
      if (ok === 0) return { ok, fail, info, latencyMs: null };
      const [p50, p99] = [quantileMs(counts, 0.5), quantileMs(counts, 0.99)];
      return { ok, fail, info, latencyMs: { p50, p99, max: latencyNsMax / 1e6 } };
    });
  }
}

function quantileMs({ ok, histogram, latencyNsMax }: Counts, share: number): number {
  let seen = 0;
  const bin = histogram.findIndex((size) => {
    seen += size;
    return seen >= share * ok;
  });
  return Math.min(latencyNsMax, GROWTH ** bin) / 1e6;
}
