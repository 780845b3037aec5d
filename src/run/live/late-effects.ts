// Decides how long a run waits for missing effects, and records those that were late or not awaited.

import type { Patience } from '../../../workloads/probes.ts';
import type { Op } from '../../history/types.ts';
import type { RunWarning } from '../../results/run.ts';
import type { RunObserver } from '../types.ts';

export class LateEffects implements Patience {
  faultAt: number | null = null;
  /** The checks whose observations ended before their time was up. */
  readonly cutShort = new Set<string>();
  /** Set before the main phase. */
  findViolation: (() => boolean) | null = null;
  readonly #observer: RunObserver;
  readonly #isRealTime: boolean;
  readonly #delaysMs = new Map<string, number>();
  readonly #awaited = new Set<string>();

  constructor(observer: RunObserver, isRealTime: boolean) {
    this.#observer = observer;
    this.#isRealTime = isRealTime;
  }

  isHurried(): boolean {
    return this.#observer.isHurried?.() === true;
  }

  isInvalid(): boolean {
    return this.findViolation?.() === true;
  }

  op({ process, time }: Op): void {
    if (process === 'nemesis') this.faultAt = time;
  }

  noteWait(check: string, limitMs: number): void {
    if (!this.#isRealTime || this.#awaited.has(check)) return;
    this.#awaited.add(check);
    this.#observer.warning?.(
      `the check ${check} does not hold yet; waiting for late effects until ${limitMs / 1000} s after the fault (set its within to limit this wait)`,
    );
  }

  noteLate(check: string, time: number): void {
    const faultAt = this.faultAt ?? 0;
    this.#delaysMs.set(check, Math.max(this.#delaysMs.get(check) ?? 0, (time - faultAt) / 1e6));
  }

  get warnings(): readonly RunWarning[] {
    return [...this.#delaysMs].map(([check, delayMs]) => {
      // The delay depends on the phase of the system's timers, so the suggestion is generous.
      const within = Math.ceil((2 * delayMs) / 10_000) * 10;
      const text = `an effect that the check ${check} needs arrived ${Math.round(delayMs / 1000)} s after the fault; set within: ${within}s to accept this delay, or a shorter time than the delay to reject it`;
      return { code: 'late-effect', text };
    });
  }
}
