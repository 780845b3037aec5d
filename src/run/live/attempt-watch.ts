// Counts the clients' actions and attempts, and samples the HTTP requests between services.

import { type Clock, sleep } from '../../base/clock.ts';
import type { Op, RequestAttempt } from '../../history/types.ts';
import type { ActionAttempts } from '../../results/run.ts';
import type { HttpCalls } from '../../runtime/abilities/exchanges.ts';
import type { Cluster } from '../../runtime/types.ts';
import type { CallSample } from '../summaries/attempt-results.ts';

const INTERVAL_MS = 1_000;
/** Counts are cumulative, so a long run can drop every second sample. */
const SAMPLES_MAX = 10_000;

export class AttemptWatch {
  readonly #links: Cluster['links'];
  readonly #clock: Clock;
  readonly #isAction: (f: string) => boolean;
  readonly #actions = new Map<string, ActionAttempts>();
  #samples: CallSample[] = [];
  #invoked = 0;

  constructor(
    { links, clock }: Pick<Cluster, 'links' | 'clock'>,
    isAction: (f: string) => boolean,
  ) {
    this.#links = links;
    this.#clock = clock;
    this.#isAction = isAction;
  }

  get actions(): readonly ActionAttempts[] {
    return [...this.#actions.values()];
  }

  get samples(): readonly CallSample[] {
    return this.#samples;
  }

  get calls(): readonly HttpCalls[] {
    return this.#samples.at(-1)?.calls ?? [];
  }

  op({ type, process, f, notes }: Op): void {
    if (process === 'nemesis' || !this.#isAction(f)) return;
    if (type === 'invoke') {
      this.#invoked++;
      return;
    }
    const { count = 0, attempts = 0, attemptsMax = 0 } = this.#actions.get(f) ?? {};
    const made = notes?.attempts === undefined ? 1 : 1 + retriesIn(notes.attempts);
    this.#actions.set(f, {
      name: f,
      count: count + 1,
      attempts: attempts + made,
      attemptsMax: Math.max(attemptsMax, made),
    });
  }

  /** Never rejects: the cluster reports a lost sandbox itself. */
  async sample(): Promise<void> {
    const [time, actions] = [this.#clock.now(), this.#invoked];
    const calls = await this.#links?.httpCalls?.().catch(() => undefined);
    if (calls === undefined || time < (this.#samples.at(-1)?.time ?? 0)) return;
    if (this.#samples.length >= SAMPLES_MAX) {
      this.#samples = this.#samples.filter((_, index) => index % 2 === 0);
    }
    this.#samples.push({ time, actions, calls });
  }

  /** Samples periodically until the signal aborts. */
  async run(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      await this.sample();
      await sleep(this.#clock, INTERVAL_MS, signal);
    }
  }
}

/** The first attempt of each step is not a retry. */
function retriesIn(attempts: readonly RequestAttempt[]): number {
  return attempts.length - new Set(attempts.map(({ step }) => step)).size;
}
