// TCP keepalive, with the interval and the number of probes that libuv sets.

import type { ClockTimer } from '../../../base/clock.ts';
import { durationNs, type Scheduler, scheduleForHarness } from '../scheduler.ts';

const INTERVAL_NS = 1e9;
const PROBES = 10;

export interface KeepAliveOwner {
  /** While data is outstanding, retransmission detects a dead peer instead. */
  isIdle(): boolean;
  probe(): void;
  timedOut(): void;
}

export class KeepAlive {
  readonly #scheduler: Scheduler;
  readonly #owner: KeepAliveOwner;
  #timer: ClockTimer | null = null;
  #heardAt = 0;
  #unanswered = 0;

  constructor(scheduler: Scheduler, owner: KeepAliveOwner) {
    this.#scheduler = scheduler;
    this.#owner = owner;
  }

  set(idleMs: number | null): void {
    this.#timer?.cancel();
    if (idleMs !== null) this.#checkAfter(durationNs(idleMs), durationNs(idleMs));
  }

  heard(): void {
    this.#heardAt = this.#scheduler.now;
    this.#unanswered = 0;
  }

  #checkAfter(delayNs: number, idleNs: number): void {
    this.#timer = scheduleForHarness(this.#scheduler, delayNs, () => {
      const remainingNs = this.#heardAt + idleNs - this.#scheduler.now;
      this.#checkAfter(remainingNs > 0 ? remainingNs : INTERVAL_NS, idleNs);
      if (remainingNs > 0 || !this.#owner.isIdle()) return;
      if (this.#unanswered++ < PROBES) this.#owner.probe();
      else this.#owner.timedOut();
    });
  }
}
