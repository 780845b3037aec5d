// State that all links of a run share, and that ends with the run.

import type { Links } from '../../config/definition.ts';
import { tlsContextOf } from './context.ts';

/** A separate map for each run. */
export class RunMaps<Key, Value> {
  readonly #maps = new WeakMap<object, Map<Key, Value>>();

  of(links: Links): Map<Key, Value> {
    const { run = links } = tlsContextOf(links);
    const map = this.#maps.get(run) ?? new Map<Key, Value>();
    this.#maps.set(run, map);
    return map;
  }
}

/** Measures for how long each subject of a run, such as a node or a login, has been failing. */
export class FailureTimers {
  readonly #starts = new RunMaps<unknown, number>();

  /** Starts the subject's timer unless it is running. `now` is the run's time in nanoseconds. */
  elapsedMs(links: Links, subject: unknown, now: number): number {
    const starts = this.#starts.of(links);
    const start = starts.get(subject) ?? now;
    starts.set(subject, start);
    return (now - start) / 1e6;
  }

  restart(links: Links, subject: unknown, now: number): void {
    this.#starts.of(links).set(subject, now);
  }

  stop(links: Links, subject: unknown): void {
    this.#starts.of(links).delete(subject);
  }
}
