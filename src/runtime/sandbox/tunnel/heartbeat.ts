// Pings the other ends of a run's connections to the engine, and records when one did not answer.
// Delays are counted in ticks, so that time in which this process did not run is left out.

import type { Clock, ClockTimer } from '../../../base/clock.ts';
import type { Stall } from '../../abilities/remote.ts';

const TICK_MS = 250;
/** A round trip to a distant machine may take longer than one tick. */
const OVERDUE_MS = 2 * TICK_MS;
/** Far above a round trip, so that a busy engine only stalls, but a dead one ends the run soon. */
const SILENCE_MS_MAX = 15_000;

interface Peer {
  readonly ping: () => Promise<unknown>;
  /** Null unless a ping is unanswered. */
  waitedMs: number | null;
}

export class Heartbeat {
  readonly #clock: Clock;
  readonly #onSilence: (reason: string) => void;
  readonly #peers: Peer[] = [];
  readonly #stalls: { from: number; to: number }[] = [];
  #timer: ClockTimer | null = null;
  #isStopped = false;

  constructor(clock: Clock, onSilence: (reason: string) => void) {
    this.#clock = clock;
    this.#onSilence = onSilence;
  }

  get stalls(): readonly Stall[] {
    return this.#stalls;
  }

  /** A ping that fails counts as unanswered. */
  add(ping: Peer['ping']): void {
    this.#peers.push({ ping, waitedMs: null });
    if (this.#timer === null && !this.#isStopped) this.#tick();
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
  }

  #tick(): void {
    this.#timer = this.#clock.setTimer(TICK_MS, () => this.#tick());
    for (const peer of this.#peers) {
      if (peer.waitedMs === null) this.#ping(peer).catch(() => undefined);
      else peer.waitedMs += TICK_MS;
    }
    const waitedMs = Math.max(...this.#peers.map((peer) => peer.waitedMs ?? 0));
    if (waitedMs < OVERDUE_MS) return;
    const to = this.#clock.now();
    const from = to - waitedMs * 1e6;
    const last = this.#stalls.at(-1);
    if (last !== undefined && last.to >= from) last.to = to;
    else this.#stalls.push({ from, to });
    if (waitedMs >= SILENCE_MS_MAX) this.#onSilence(`no answer for ${SILENCE_MS_MAX / 1000} s`);
  }

  async #ping(peer: Peer): Promise<void> {
    peer.waitedMs = 0;
    await peer.ping();
    peer.waitedMs = null;
  }
}
