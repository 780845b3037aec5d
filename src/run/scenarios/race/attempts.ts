// Runs the operation of a race on nodes, and records each attempt as a custom fault.

import { OWN } from '../../../../nemeses/index.ts';
import { OVER, sleep } from '../../../base/clock.ts';
import { messageOf } from '../../../base/errors.ts';
import type { Random } from '../../../base/random.ts';
import { clip } from '../../../base/text.ts';
import type { FaultLog } from '../../../faults/fault-log.ts';
import type { NodeId } from '../../../node/types.ts';
import type { LiveRun } from '../../live/live-run.ts';
import { MAINTENANCE_MS, type Waits } from '../waits.ts';
import type { Operation } from './operation.ts';

/** The longest pauses. Attempts are sparse, because one may repair the damage of the previous one. */
const PAUSE_MS = { first: 200, later: 1_000 };
/** A command may print any amount of text, so its error is cut to a few lines. */
const ERROR_LENGTH_MAX = 300;

interface AttemptParts {
  /** Of the scenario. */
  readonly id: string;
  readonly live: LiveRun;
  readonly log: FaultLog;
  readonly waits: Waits;
  readonly signal: AbortSignal;
}

export class Attempts {
  readonly operation: Operation;
  readonly counts = { begun: 0, succeeded: 0 };
  lastError: string | undefined;
  readonly #parts: AttemptParts;
  readonly #running = new Map<NodeId, Promise<void>>();

  constructor(operation: Operation, parts: AttemptParts) {
    this.operation = operation;
    this.#parts = parts;
  }

  get isIdle(): boolean {
    return this.#running.size === 0;
  }

  async ended(): Promise<void> {
    await Promise.all(this.#running.values());
  }

  /** Resolves when this attempt, or the one in its way, has ended. `hold` is where the node is held. */
  start(node: NodeId, hold?: string): Promise<void> {
    const running = this.#blocking(node);
    if (running !== undefined || !this.operation.suits(node)) return running ?? Promise.resolve();
    const attempt = this.#attempt(node, hold)
      .catch((error) => this.#parts.live.failures.fail(error))
      .finally(() => this.#running.delete(node));
    this.#running.set(node, attempt);
    return attempt;
  }

  /** Makes one attempt soon, and further ones until `stop`. */
  async repeat(node: NodeId, random: Random, stop: AbortSignal): Promise<void> {
    const { live, signal, waits } = this.#parts;
    await sleep(live.cluster.clock, random.int(PAUSE_MS.first), signal);
    while (this.#blocking(node) !== undefined) await this.#blocking(node);
    while (!signal.aborted && !waits.isFutile()) {
      await this.start(node);
      await sleep(live.cluster.clock, random.int(PAUSE_MS.later), stop);
      if (stop.aborted) return;
    }
  }

  #blocking(node: NodeId): Promise<void> | undefined {
    return this.operation.isExclusive ? [...this.#running.values()][0] : this.#running.get(node);
  }

  async #attempt(node: NodeId, hold: string | undefined): Promise<void> {
    const { live, log } = this.#parts;
    const { name, value, mechanism } = this.operation;
    const fault = { id: `${this.#parts.id}.op${++this.counts.begun}`, kind: OWN };
    const resolved = { kind: OWN, name, value, nodes: [node] };
    const injectedAt = live.cluster.clock.now();
    const at = Math.floor(injectedAt / 1e6);
    log.injected({ ...fault, at, until: at + 1, params: { name, value } }, resolved, injectedAt);
    const error = await this.#errorOf(node);
    if (error === null) this.counts.succeeded++;
    else this.lastError = error;
    const subject = hold === undefined ? node : `${node}, held at ${hold},`;
    const outcome =
      error === null
        ? { effective: true, summary: `${subject} done` }
        : { effective: false, missed: true as const, summary: `${subject} failed: ${error}` };
    const evidence = { ...outcome, mechanism, measurements: { hold: hold ?? null } };
    log.healed({ ...fault, injectedAt, healedAt: live.cluster.clock.now(), resolved, evidence });
  }

  #errorOf(node: NodeId): Promise<string | null> {
    const end = new AbortController();
    const signal = AbortSignal.any([this.#parts.signal, end.signal]);
    return Promise.race([
      this.operation.run(node, signal).then(
        () => null,
        (error) => clip(messageOf(error), ERROR_LENGTH_MAX),
      ),
      this.#parts.waits.until(() => false, MAINTENANCE_MS, signal).then(() => 'it did not finish'),
    ]).finally(() => end.abort(OVER));
  }
}
