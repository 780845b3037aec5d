// The operations under each fault. A long run has thousands of faults, so only the current ones are
// compared with each operation and keep their latencies.

import type { JsonObject } from '../src/base/json.ts';
import type { RecordedFault } from './fault-windows.ts';
import { type Ending, Tally } from './tally.ts';

export class FaultTallies {
  readonly #faults: readonly RecordedFault[];
  readonly #exactMax: number;
  /** The latest first. */
  readonly #upcoming: RecordedFault[];
  #current: { readonly fault: RecordedFault; readonly tally: Tally }[] = [];
  readonly #closed = new Map<RecordedFault, JsonObject>();

  constructor(faults: readonly RecordedFault[], exactMax: number) {
    this.#faults = faults;
    this.#exactMax = exactMax;
    this.#upcoming = faults.toSorted((a, b) => b.from - a.from);
  }

  /** Returns whether the operation overlapped any fault. */
  add(ending: Ending, from: number, until: number): boolean {
    this.#openUntil(until);
    let overlapped = false;
    for (const { fault, tally } of this.#current) {
      if (from > fault.until || until < fault.from) continue;
      tally.add(ending, until - from);
      overlapped = true;
    }
    return overlapped;
  }

  /** No operation that is added later may begin before `time`. */
  closeBefore(time: number): void {
    for (const { fault, tally } of this.#current) {
      if (fault.until < time) this.#closed.set(fault, tally.summarize());
    }
    this.#current = this.#current.filter(({ fault }) => fault.until >= time);
  }

  summarize(): readonly JsonObject[] {
    this.#openUntil(Infinity);
    for (const { fault, tally } of this.#current) this.#closed.set(fault, tally.summarize());
    return this.#faults.map((fault) => {
      const { id, kind, from, until } = fault;
      const untilMs = until === Infinity ? null : Math.round(until / 1e6);
      return { id, kind, fromMs: Math.round(from / 1e6), untilMs, ...this.#closed.get(fault) };
    });
  }

  #openUntil(time: number): void {
    while (this.#upcoming.length > 0 && (this.#upcoming.at(-1) as RecordedFault).from <= time) {
      const fault = this.#upcoming.pop() as RecordedFault;
      this.#current.push({ fault, tally: new Tally(this.#exactMax) });
    }
  }
}
