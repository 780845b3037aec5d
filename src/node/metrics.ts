// What a node counts and measures, kept where it happens. Reading it disturbs nobody.

import { bucketName } from '../base/growth.ts';
import type { Body, Message, Metrics, MetricValues } from './types.ts';

/** One figure, for those who change it often. */
export interface Cell {
  value: number;
}

/** How many measurements there were up to each bound, and above the one before it. */
interface Histogram {
  readonly within: number[];
  count: number;
  sum: number;
}

/** Made for seconds, as Prometheus' own are; the last bucket has none. */
const BOUNDS = [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, Infinity];

/** A program that makes up names as it goes, by keys say, fills neither memory nor disk. */
const [NAMES_MAX, HISTOGRAMS_MAX] = [200, 30];

export class MetricRegistry implements Metrics {
  readonly #cells = new Map<string, Cell>();
  readonly #histograms = new Map<string, Histogram>();

  cell(name: string): Cell {
    const known = this.#cells.get(name);
    if (known !== undefined) return known;
    const cell = { value: 0 };
    if (this.#cells.size < NAMES_MAX) this.#cells.set(name, cell);
    return cell;
  }

  count(name: string, by = 1): void {
    this.cell(name).value += by;
  }

  /** What a node logs as `became-leader` is `became_leader_total`. */
  countEvent(event: string): void {
    this.count(`${event.replaceAll('-', '_')}_total`);
  }

  set(name: string, value: number): void {
    this.cell(name).value = value;
  }

  observe(name: string, value: number): void {
    let histogram = this.#histograms.get(name);
    if (histogram === undefined) {
      histogram = { within: BOUNDS.map(() => 0), count: 0, sum: 0 };
      if (this.#histograms.size < HISTOGRAMS_MAX) this.#histograms.set(name, histogram);
    }
    histogram.count++;
    histogram.sum += value;
    const bucket = BOUNDS.findIndex((bound) => value <= bound);
    if (bucket >= 0) histogram.within[bucket] = (histogram.within[bucket] ?? 0) + 1;
  }

  values(): MetricValues {
    const values: Record<string, number> = {};
    for (const [name, { value }] of this.#cells) values[name] = value;
    for (const [name, { within, count, sum }] of this.#histograms) {
      values[`${name}_count`] = count;
      values[`${name}_sum`] = sum;
      let below = 0;
      for (const [index, times] of within.entries()) {
        below += times;
        values[bucketName(name, BOUNDS[index] ?? Infinity)] = below;
      }
    }
    return values;
  }
}

/** What hosts count for every program, whatever it counts itself. */
export const HostMetric = {
  sent: 'messages_sent_total',
  received: 'messages_received_total',
  /** Seconds that syncs took. */
  sync: 'disk_sync_seconds',
  /** Seconds from a request to its answer. */
  answer: 'answer_seconds',
} as const;

/** Requests that may wait for an answer at one time; of more the oldest are forgotten. */
const OPEN_MAX = 1_000;

/** Measures how long a node takes to answer. */
export class AnswerTimes {
  readonly #metrics: Metrics;
  readonly #nowMs: () => number;
  readonly #open = new Map<string, number>();

  constructor(metrics: Metrics, nowMs: () => number) {
    this.#metrics = metrics;
    this.#nowMs = nowMs;
  }

  received({ src, body: { msg_id } }: Message): void {
    if (msg_id === undefined) return;
    this.#open.set(`${msg_id} ${src}`, this.#nowMs());
    if (this.#open.size <= OPEN_MAX) return;
    for (const oldest of this.#open.keys()) {
      this.#open.delete(oldest);
      return;
    }
  }

  sent(dest: string, { in_reply_to }: Body): void {
    if (in_reply_to === undefined) return;
    const request = `${in_reply_to} ${dest}`;
    const began = this.#open.get(request);
    if (began === undefined) return;
    this.#open.delete(request);
    this.#metrics.observe(HostMetric.answer, (this.#nowMs() - began) / 1_000);
  }
}
