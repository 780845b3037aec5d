// Runs other actions while a call is held. They get the held action's values, so that they work on
// the same account or product.

import { OVER, sleep } from '../../../base/clock.ts';
import type { Op } from '../../../history/types.ts';
import type { Request, Stepper } from '../stepper.ts';
import type { Origin } from './strand.ts';

/** An action that takes this much longer than usual is waiting for a lock of the held one. */
const BLOCKED = { factor: 4, marginMs: 150 };
const SAMPLES = 9;
/** Refills in earlier trials may have left several items. */
const ITEMS_MAX = 50;

export class Race {
  readonly #invokedAt = new Map<Op['process'], number>();
  readonly #latenciesMs = new Map<string, readonly number[]>();
  #running: Promise<unknown>[] = [];

  /** Takes the events that no fault has affected. */
  op({ type, process, f, time }: Op): void {
    const invokedAt = this.#invokedAt.get(process);
    if (type === 'invoke') this.#invokedAt.set(process, time);
    if (type !== 'ok' || invokedAt === undefined) return;
    const earlier = this.#latenciesMs.get(f) ?? [];
    this.#latenciesMs.set(f, [...earlier, (time - invokedAt) / 1e6].slice(-SAMPLES));
  }

  /** Resolves when each action has ended or is blocked. */
  async run(stepper: Stepper, { action: held, values }: Origin): Promise<void> {
    const { required, probes } = stepper.work;
    const renewals = required.map((action) => probes?.renewalOf(action));
    // A renewal would end the competition for the held action's resource.
    const others = required.filter((action) => !renewals.includes(action));
    for (const action of new Set([held ?? (required[0] as string), ...others])) {
      let left = renewals[required.indexOf(action)] === undefined ? 1 : ITEMS_MAX;
      while (left > 0 && (await this.#send(stepper, action, values))) left--;
    }
  }

  /** Resolves to whether the action succeeded without being blocked. */
  async #send(stepper: Stepper, action: string, values: Request['values']): Promise<boolean> {
    const ended = new AbortController();
    const usualMs = Math.max(0, ...(this.#latenciesMs.get(action) ?? []));
    const limitMs = Math.ceil(BLOCKED.factor * usualMs + BLOCKED.marginMs);
    const running = stepper
      .next({ action, values, skipsRenewal: true })
      .finally(() => ended.abort(OVER));
    this.#running.push(running);
    await sleep(stepper.live.cluster.clock, limitMs, ended.signal);
    return ended.signal.aborted && (await running)?.type === 'ok';
  }

  /** Resolves when the blocked actions have ended too. */
  async idle(): Promise<void> {
    await Promise.all(this.#running.splice(0));
  }
}
