// TCP keepalive, as in Linux.

import type { ClockTimer } from '../../../base/clock.ts';
import { durationNs, type Scheduler, scheduleForHarness } from '../scheduler.ts';
import type { KeepAliveTimes, TcpOptions } from './types.ts';

/** The defaults of a host with these kernel parameters. */
export function keepAliveTimesOf(sysctls: Readonly<Record<string, string>>): KeepAliveTimes {
  const read = (name: string, fallback: number): number => {
    const value = Number(sysctls[`net.ipv4.tcp_keepalive_${name}`]);
    return Number.isInteger(value) && value > 0 ? value : fallback;
  };
  return {
    idleMs: 1_000 * read('time', 7_200),
    intervalMs: 1_000 * read('intvl', 75),
    probes: read('probes', 9),
  };
}

export interface KeepAliveOwner {
  readonly defaults: KeepAliveTimes;
  /** While data is outstanding, retransmission detects a dead peer instead. */
  isIdle(): boolean;
  probe(): void;
  timedOut(): void;
}

export class KeepAlive {
  readonly #scheduler: Scheduler;
  readonly #owner: KeepAliveOwner;
  readonly #options: Partial<TcpOptions> = {};
  #timer: ClockTimer | null = null;
  #heardAt = 0;
  #unanswered = 0;

  constructor(scheduler: Scheduler, owner: KeepAliveOwner) {
    this.#scheduler = scheduler;
    this.#owner = owner;
  }

  set(changed: Partial<TcpOptions>): void {
    Object.assign(this.#options, changed);
    this.#timer?.cancel();
    if (this.#options.keepsAlive) this.#checkAfter(durationNs(this.#setting('idleMs')));
  }

  heard(): void {
    this.#heardAt = this.#scheduler.now;
    this.#unanswered = 0;
  }

  #setting(name: keyof KeepAliveTimes): number {
    return this.#options[name] || this.#owner.defaults[name];
  }

  #checkAfter(delayNs: number): void {
    this.#timer = scheduleForHarness(this.#scheduler, delayNs, () => {
      const silenceNs = this.#scheduler.now - this.#heardAt;
      const remainingNs = durationNs(this.#setting('idleMs')) - silenceNs;
      this.#checkAfter(remainingNs > 0 ? remainingNs : durationNs(this.#setting('intervalMs')));
      if (remainingNs > 0 || !this.#owner.isIdle()) return;
      const { userTimeoutMs } = this.#options;
      const isDead = userTimeoutMs
        ? this.#unanswered > 0 && silenceNs >= durationNs(userTimeoutMs)
        : this.#unanswered >= this.#setting('probes');
      this.#unanswered++;
      if (isDead) this.#owner.timedOut();
      else this.#owner.probe();
    });
  }
}
