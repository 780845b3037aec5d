// Follows which services of a live run connect to which.

import { type Clock, OVER, sleep } from '../../base/clock.ts';
import type { NodeId } from '../../node/types.ts';
import type { ServiceTraffic } from '../../runtime/abilities/traffic.ts';
import type { UsedLink } from '../../runtime/faults.ts';

const INTERVAL_MS = 1_000;
/** Once all links are known, only the display waits for a poll: faults and results refresh them. */
const COMPLETE_INTERVAL_MS = 10_000;

export class ServiceWatch {
  /** The nodes, followed by the helpers. */
  readonly names: readonly NodeId[];
  readonly #traffic: ServiceTraffic;
  readonly #clock: Clock;
  readonly #onLinks: (links: readonly UsedLink[]) => void;
  #links: readonly UsedLink[] = [];

  /** `onLinks` receives all links whenever there is a new one. */
  constructor(
    traffic: ServiceTraffic,
    clock: Clock,
    onLinks: (links: readonly UsedLink[]) => void,
  ) {
    this.names = traffic.services();
    this.#traffic = traffic;
    this.#clock = clock;
    this.#onLinks = onLinks;
  }

  get links(): readonly UsedLink[] {
    return this.#links;
  }

  /** Observes again, but waits at most `patienceMs` for a sandbox that does not answer. */
  async refresh(patienceMs: number): Promise<void> {
    const done = new AbortController();
    const observed = this.#observe().finally(() => done.abort(OVER));
    await Promise.race([observed, sleep(this.#clock, patienceMs, done.signal)]);
  }

  /** Observes periodically until the signal aborts. */
  async run(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      await this.#observe();
      const intervalMs = this.#traffic.isComplete?.() ? COMPLETE_INTERVAL_MS : INTERVAL_MS;
      await sleep(this.#clock, intervalMs, signal);
    }
  }

  async #observe(): Promise<void> {
    const links = await this.#traffic.observe();
    if (links.length <= this.#links.length) return;
    this.#links = links;
    this.#onLinks(links);
  }
}
