// The window of a race, from its step to the next recovery. No recovery is tested meanwhile.

import { hasTransition } from '../../../../nemeses/scenario/race.ts';
import { OVER, sleep } from '../../../base/clock.ts';
import { hook } from '../../../base/hook.ts';
import type { Random } from '../../../base/random.ts';
import type { RaceParams, RaceRecord } from '../../../faults/vocabulary/race.ts';
import {
  type ScenarioParams,
  type ScenarioRecord,
  splitEvent,
  watchesFiles,
} from '../../../faults/vocabulary/scenario.ts';
import type { NodeId } from '../../../node/types.ts';
import type { PreparedRun } from '../../stages/prepare.ts';
import type { FailoverTiming } from '../failover-timing.ts';
import { EVENTS_MAX } from '../sightings.ts';
import { MAINTENANCE_MS, type Waits } from '../waits.ts';
import { Attempts } from './attempts.ts';
import { operationNamed } from './operation.ts';
import { Tracing, type TracingParts } from './tracing.ts';

/** Enough to start a command. The operation may be waiting for the held thread, or for its directory. */
const FILE_HOLD_MS = 2_000;
/** A transition is over after a few usual heartbeats without a hit. */
const QUIET_MS = 300;
/** Holds end after this share of the scenario's remaining time, so that its last steps still fit. */
const TIME_SHARE = 0.5;

export interface RaceParts extends TracingParts {
  readonly run: PreparedRun;
  readonly waits: Waits;
  readonly timing: FailoverTiming;
  /** The end of the scenario's time, in nanoseconds since the start of the run. */
  readonly deadline: number;
  readonly signal: AbortSignal;
}

export class Race {
  isOpen = false;
  readonly #id: string;
  readonly #scenario: ScenarioParams;
  readonly #params: RaceParams;
  readonly #parts: RaceParts;
  readonly #random: Random;
  readonly #attempts: Attempts | null = null;
  readonly #tracing: Tracing | null;
  readonly #files = new Set<string>();
  readonly #heldAtFile = new Set<NodeId>();
  readonly #repeating = new AbortController();
  readonly #holding = new AbortController();
  #nodes: readonly NodeId[] = [];
  #schedules: readonly Promise<void>[] = [];
  #releasing: Promise<void> | undefined;
  #fileHolds = 0;
  /** Set by `retryOperation`, whose attempts are not part of the race. */
  #countsBeforeRetry: RaceRecord['operations'];

  constructor(id: string, scenario: ScenarioParams, params: RaceParams, parts: RaceParts) {
    const { run, live, controller } = parts;
    this.#id = id;
    this.#scenario = scenario;
    this.#params = params;
    this.#parts = parts;
    this.#random = run.random.fork('race').fork(id);
    this.#tracing = params.learn || params.functions ? new Tracing(id, params, parts) : null;
    if (params.operation === undefined) return;
    const operation = operationNamed(params.operation, run.dependencies, live, this.#random);
    this.#attempts = new Attempts(operation, { ...parts, id, log: controller.log });
  }

  get record(): RaceRecord {
    return {
      nodes: this.#nodes,
      ...(this.#attempts && {
        operations: this.#countsBeforeRetry ?? { ...this.#attempts.counts },
      }),
      ...this.#tracing?.record,
      ...(watchesFiles(this.#scenario) && { files: [...this.#files] }),
    };
  }

  /** Set if the race did not take place. */
  get miss(): Pick<ScenarioRecord, 'outcome' | 'reason'> | undefined {
    if (this.#nodes.length === 0)
      return { outcome: 'impossible', reason: 'no node has the role of its race step' };
    const reason = this.#tracing?.miss ?? this.#fileMiss;
    if (reason !== undefined) return { outcome: 'missed', reason };
    if (this.#attempts === null) return undefined;
    const { operation, counts, lastError } = this.#attempts;
    if (counts.begun === 0)
      return {
        outcome: 'impossible',
        reason: `${operation.name} does not apply to these nodes or this workload`,
      };
    if (counts.succeeded > 0 || !this.#countsBeforeRetry) return undefined;
    return { outcome: 'impossible', reason: `${operation.name} never succeeded: ${lastError}` };
  }

  get #fileMiss(): string | undefined {
    const { holdAt } = this.#params;
    if (holdAt === undefined || this.#heldAtFile.size > 0) return undefined;
    return this.#parts.run.spec.runtime === 'sim'
      ? 'a simulation cannot hold a file operation; use --runtime process or --runtime docker'
      : `the event "${holdAt}" did not occur`;
  }

  async open(nodes: readonly NodeId[]): Promise<void> {
    const { live, waits, deadline } = this.#parts;
    const { clock } = live.cluster;
    this.isOpen = true;
    this.#nodes = nodes;
    const exitsBefore = live.exits.unexpected.length;
    // Neither a delay nor the system's own operation is a reason to exit for good.
    live.supervisor.forcesRestarts = true;
    hook(waits, 'isFutile', () => this.isOpen && live.exits.unexpected.length > exitsBefore);
    live.recovery?.suspend(this.#id);
    await this.#tracing?.start((node, { name, heldMs }) => {
      if (this.#holding.signal.aborted) return;
      waits.held.begin(heldMs);
      if (heldMs > 0) void this.#attempts?.start(node, name);
    });
    sleep(clock, (TIME_SHARE * (deadline - clock.now())) / 1e6, this.#holding.signal)
      .then(() => this.#release())
      .catch((error) => live.failures.fail(error));
    this.#schedule();
  }

  /** Holds start the operation. Without a transition, its own steps may be the only ones to hold. */
  #schedule(): void {
    const hasHolds = (this.#params.functions ?? this.#params.holdAt) !== undefined;
    if (hasHolds && hasTransition(this.#scenario.steps)) return;
    if (hasHolds) this.#repeating.abort(OVER);
    this.#schedules = this.#nodes.flatMap(
      (node) => this.#attempts?.repeat(node, this.#random.fork(node), this.#repeating.signal) ?? [],
    );
  }

  observe(node: NodeId, event: string): void {
    if (!this.isOpen || !this.#nodes.includes(node) || splitEvent(event)[0] !== 'file') return;
    if (this.#files.size < EVENTS_MAX) this.#files.add(event);
  }

  /** Resolves when the node may perform this file operation. Each node is held once. */
  async hold(node: NodeId, event: string): Promise<void> {
    const { live, waits } = this.#parts;
    const { signal } = this.#holding;
    if (event !== this.#params.holdAt || signal.aborted) return;
    if (!this.#nodes.includes(node) || this.#heldAtFile.has(node)) return;
    this.#heldAtFile.add(node);
    this.#fileHolds++;
    waits.held.begin(FILE_HOLD_MS);
    await Promise.race([
      this.#attempts?.start(node, event),
      sleep(live.cluster.clock, FILE_HOLD_MS, signal),
    ]);
    if (--this.#fileHolds === 0) waits.held.releaseAll();
  }

  /** Lets the transition finish, and closes the window. */
  async finish(): Promise<void> {
    if (!this.isOpen) return;
    const { waits, timing } = this.#parts;
    const signal = AbortSignal.any([this.#parts.signal, this.#holding.signal]);
    await waits.answers(this.#nodes, timing.restartMs, signal);
    this.#repeating.abort(OVER);
    await Promise.all(this.#schedules);
    const isQuiet = (): boolean =>
      waits.held.quietMs >= QUIET_MS && this.#attempts?.isIdle !== false;
    // The first hit may be yet to come.
    waits.held.begin(0);
    await waits.until(isQuiet, MAINTENANCE_MS, signal);
    await this.close();
  }

  /**
   * `crash` stops all nodes directly after the operation, before later work replaces its result. Their
   * restart is no part of the race, because a node may exit until its peers are up.
   */
  async endWith(crash: () => Promise<void>): Promise<void> {
    await Promise.all(this.#nodes.map((node) => this.#attempts?.start(node)));
    await crash();
    await this.close();
  }

  async close(): Promise<void> {
    if (!this.isOpen) return;
    try {
      await this.#release();
    } finally {
      await Promise.all(this.#schedules);
      await this.#attempts?.ended();
      this.isOpen = false;
      this.#parts.live.recovery?.resume(this.#id);
    }
  }

  /** A system may refuse the operation in a transition, but one that never works has tested nothing. */
  async retryOperation(): Promise<void> {
    const { scope, signal } = this.#parts;
    if (this.#attempts === null || this.miss !== undefined) return;
    this.#countsBeforeRetry = { ...this.#attempts.counts };
    for (const node of new Set([...this.#nodes, ...scope.nodes]))
      if (this.#attempts.counts.succeeded === 0 && !signal.aborted)
        await this.#attempts.start(node);
  }

  async #release(): Promise<void> {
    this.#repeating.abort(OVER);
    this.#holding.abort(OVER);
    this.#parts.waits.held.releaseAll();
    this.#releasing ??= this.#tracing?.stop();
    await this.#releasing;
  }
}
