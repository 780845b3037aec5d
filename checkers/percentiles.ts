// Percentiles by nearest rank: the p-th percentile of n values is the ⌈p·n/100⌉-th smallest, so it
// is always a value that was measured. Of `[10, 20, 30, 40]`, p50 is 20 and p95 is 40.

/** What a report tells of a set of latencies, in milliseconds. */
export interface Latencies {
  readonly count: number;
  readonly p50: number;
  readonly p95: number;
  readonly p99: number;
  readonly max: number;
}

/** Summarizes durations in nanoseconds; null where there are none. */
export function summarizeLatencies(durationsNs: readonly number[]): Latencies | null {
  if (durationsNs.length === 0) return null;
  const sorted = Float64Array.from(durationsNs).sort();
  const ms = (percent: number): number => toMs(nearestRank(sorted, percent));
  return { count: sorted.length, p50: ms(50), p95: ms(95), p99: ms(99), max: ms(100) };
}

/** Without a limit, durations are counted by the microsecond in batches, which changes no result. */
const BATCH = 64;

/** Durations in nanoseconds. Past `exactMax` of them, percentiles have three significant digits. */
export class LatencyLog {
  readonly #exactMax: number;
  readonly #isLimited: boolean;
  #exact: number[] = [];
  /** The number of durations for each rounded value. */
  readonly #rounded = new Map<number, number>();
  #count = 0;
  #max = 0;

  constructor(exactMax: number) {
    this.#isLimited = exactMax < Infinity;
    this.#exactMax = this.#isLimited ? exactMax : BATCH;
  }

  add(durationNs: number): void {
    this.#count++;
    if (this.#exact.push(durationNs) > this.#exactMax) this.#round();
  }

  summarize(): Latencies | null {
    if (this.#rounded.size === 0) return summarizeLatencies(this.#exact);
    this.#round();
    const sorted = Float64Array.from(this.#rounded.keys()).sort();
    const ms = (percent: number): number => {
      let rank = Math.ceil((percent / 100) * this.#count);
      for (const duration of sorted) {
        rank -= this.#rounded.get(duration) as number;
        if (rank <= 0) return toMs(Math.min(duration, this.#max));
      }
      return toMs(this.#max);
    };
    return { count: this.#count, p50: ms(50), p95: ms(95), p99: ms(99), max: toMs(this.#max) };
  }

  #round(): void {
    for (const duration of this.#exact) {
      let unit = this.#isLimited ? 1 : 1_000;
      while (this.#isLimited && duration >= 1_000 * unit) unit *= 10;
      const rounded = Math.round(duration / unit) * unit;
      this.#rounded.set(rounded, (this.#rounded.get(rounded) ?? 0) + 1);
      this.#max = Math.max(this.#max, duration);
    }
    this.#exact = [];
  }
}

/**
 * The percentile of ascending values, of which there is at least one; `percent` above 0, up to 100.
 */
export function nearestRank(sorted: ArrayLike<number>, percent: number): number {
  const rank = Math.ceil((percent / 100) * sorted.length);
  return sorted[Math.max(1, rank) - 1] as number;
}

/** Milliseconds to the microsecond: finer digits are noise. */
function toMs(ns: number): number {
  return Math.round(ns / 1_000) / 1_000;
}
