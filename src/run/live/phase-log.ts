// Tracks the phases of a run: when each began, and how long it took.

import { type Clock, hostMonotonicMs } from '../../base/clock.ts';
import type { RunPhase } from '../../results/run.ts';
import type { RunObserver } from '../types.ts';

export class PhaseLog {
  /** Real time spent in each finished phase. */
  readonly durationsMs: Partial<Record<RunPhase, number>> = {};
  /** When phases began, on the cluster's clock. */
  readonly startsNs: Partial<Record<RunPhase, number>> = {};
  readonly #observer: RunObserver;
  #current: { readonly name: RunPhase; readonly since: number } | null = null;

  constructor(observer: RunObserver) {
    this.#observer = observer;
  }

  /** Pass the cluster's clock for phases that are part of the history's timeline. */
  enter(phase: RunPhase, detail: string, clock?: Clock): void {
    if (clock !== undefined) this.startsNs[phase] = clock.now();
    const now = hostMonotonicMs();
    if (this.#current !== null) {
      const { name, since } = this.#current;
      this.durationsMs[name] = Math.round((this.durationsMs[name] ?? 0) + now - since);
    }
    this.#current = { name: phase, since: now };
    this.#observer.phase?.(phase, detail);
  }
}
