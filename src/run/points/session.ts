// Injects and records the faults at points in one run. A trial is one fault, or a cause and the
// faults that follow it, together with the system's recovery.

import { pointOf } from '../../../nemeses/index.ts';
import { faultText } from '../../../nemeses/parts/point-words.ts';
import { type Clock, sleep } from '../../base/clock.ts';
import type { Json } from '../../base/json.ts';
import type { FaultController } from '../../faults/controller.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import type { PointEffect, PointFault } from '../../faults/vocabulary/point.ts';
import type { NodeId } from '../../node/types.ts';
import type { SeenPoint } from '../../results/explored.ts';
import type { Doubt, RunWarning } from '../../results/run.ts';
import type { PointControl } from '../../runtime/abilities/points.ts';
import type { FaultPlan, PowerFate } from '../../runtime/faults.ts';
import { restartDelayMs } from '../../runtime/lifecycle/restart-policy.ts';
import type { NodeExit } from '../../runtime/types.ts';
import type { RunDependencies } from '../dependencies.ts';
import type { RunSpec } from '../types.ts';
import { PlannedPoints } from './planned-points.ts';
import { PointTable } from './point-table.ts';
import { StartWatch } from './start-watch.ts';
import type { Targets } from './targets.ts';

export interface Injection extends PointFault {
  readonly id: string;
  readonly time: number;
  /** It preceded the main phase. */
  readonly isEarly: boolean;
  /** Its plan forbids requests until the checks hold again. */
  readonly isQuiet: boolean;
  /** See `PointParams.timeoutMs`. */
  readonly timeoutMs: number | undefined;
  /** The ids of the requests that it may have affected. */
  readonly requests: ReadonlySet<string>;
}

export interface InjectionWork {
  readonly mechanism: string;
  readonly requests?: ReadonlySet<string>;
  /** Carries the fault out and heals it. Resolves to the measurements of its evidence. */
  perform(): Promise<Json>;
}

/** `subject` names a link, or an HTTP write on it. */
export interface ReplyDelays {
  /** How long a late reply is held if its caller does not give up. */
  limitMs(subject: string, isHttpWrite: boolean): number;
  noteNoTimeout(subject: string, limitMs: number): void;
}

/** Keeps the delay before a restart at a few seconds. */
const BACK_OFFS_MAX = 4;

export class PointSession {
  readonly spec: RunSpec;
  readonly dependencies: RunDependencies;
  readonly targets: Targets;
  /** Null if the run has a written plan. */
  readonly table: PointTable | null;
  readonly start: StartWatch;
  readonly notes = new Set<string>();
  readonly injections: Injection[] = [];
  /** The faults after which the checkers accepted a read of all data. */
  readonly cleared: Injection[] = [];
  readonly doubts: Doubt[] = [];
  /** By the service or link that they concern. */
  readonly warnings = new Map<string, RunWarning>();
  readonly records: FaultRecord[] = [];
  /** The faults of the trial in progress. */
  trial: readonly Injection[] = [];
  /** While false, points are recorded but get no fault. */
  isArmed = true;
  /** `rehearsal` begins when the cluster is ready. */
  stage: 'start' | 'rehearsal' | 'main' | 'end' = 'start';
  /** Called when a service has exited or was killed. */
  readonly onDown: ((service: NodeId) => void)[] = [];
  /** For each setup step or login in progress, the services that it has reached. */
  readonly preparations = new Set<Set<NodeId>>();
  /** The first failure of the runtime during an injection. */
  error: unknown = null;
  /** Set for the main phase. */
  faults: FaultController | null = null;
  /** Lets an explorer change a point's faults, or hide it with null. */
  screen: (seen: SeenPoint) => SeenPoint | null = (seen) => seen;
  /** See `PlacedCall.mergesReads`. */
  mergesReads = false;
  /** Replaces the requests during a hold. After `blockedMs`, a request is waiting for a lock. */
  rival: ((blockedMs: number) => Promise<void>) | null = null;
  /** Replaces the default delays of late replies, which outlast the client's timeout. */
  replyDelays: ReplyDelays | null = null;
  readonly #waiting: ((faults: FaultController) => void)[] = [];
  readonly #work = new Set<Promise<unknown>>();
  readonly #mayExit = new Map<NodeId, PowerFate | undefined>();
  #control: PointControl | null = null;
  #mainAt = 0;

  constructor(spec: RunSpec, dependencies: RunDependencies, plan: FaultPlan) {
    this.spec = spec;
    this.dependencies = dependencies;
    this.table = spec.exploration ? new PointTable(spec.exploration, spec.timeLimitMs) : null;
    this.targets = this.table ?? new PlannedPoints(plan, () => this.#mainMs);
    this.start = new StartWatch(spec, dependencies.system);
  }

  get clock(): Clock {
    return (this.#control as PointControl).clock;
  }

  get #mainMs(): number {
    return this.faults === null ? 0 : Math.floor((this.clock.now() - this.#mainAt) / 1e6) + 1;
  }

  attach(control: PointControl): void {
    this.#control = control;
  }

  beginMain(faults: FaultController): void {
    this.stage = 'main';
    this.faults = faults;
    this.#mainAt = this.clock.now();
    for (const use of this.#waiting.splice(0)) use(faults);
  }

  /** Returns a function that ends it. */
  beginPreparation(services: readonly NodeId[]): () => void {
    const reached = new Set(services);
    this.preparations.add(reached);
    return () => void this.preparations.delete(reached);
  }

  /** Calls back as soon as the run has a controller. */
  withController(use: (faults: FaultController) => void): void {
    if (this.faults === null) this.#waiting.push(use);
    else use(this.faults);
  }

  /** Records that the system is at a point. Returns the faults that may be injected there now. */
  see(sighting: SeenPoint): readonly PointEffect[] {
    const seen = this.screen(sighting);
    if (seen === null) return [];
    const wanted = this.targets.see({ ...this.#circumstances, ...seen });
    if (this.table && this.stage === 'start' && !this.start.allowsFault(this.clock)) return [];
    return this.isArmed && this.stage !== 'end' ? wanted : [];
  }

  get #circumstances(): Pick<SeenPoint, 'cause' | 'isEarly'> {
    const last = this.trial.at(-1);
    return {
      ...(last && { cause: { point: last.point, effect: last.effect } }),
      ...(this.faults === null && { isEarly: true }),
    };
  }

  /** Injects a fault that `see` has just returned. */
  inject({ point, effect }: PointFault, work: InjectionWork): void {
    const { mechanism, requests = new Set<string>() } = work;
    const planned = this.targets.take({ point, effect, ...this.#circumstances });
    const { id, kind } = planned;
    const time = this.clock.now();
    const { quiet: isQuiet = false, timeoutMs } = pointOf(planned) ?? {};
    const isEarly = this.faults === null;
    const injection = { id, point, effect, time, requests, isQuiet, timeoutMs, isEarly };
    const resolved = { kind, point, effect };
    this.injections.push(injection);
    this.trial = [...this.trial, injection];
    if (this.stage === 'start') this.start.noteFault(this.clock);
    // A simulated process may be in the middle of its turn.
    this.#track(async () => {
      await sleep(this.clock, 0);
      this.withController(({ log }) => log.injected(planned, resolved, time));
      const measurements = await work.perform();
      const evidence = { effective: true, summary: faultText(injection), mechanism, measurements };
      const record = { id, kind, injectedAt: time, healedAt: this.clock.now(), resolved, evidence };
      this.records.push(record);
      this.withController(({ log }) => log.healed(record));
    });
  }

  /** Whether a fault or a restart is in progress. */
  get isBusy(): boolean {
    return this.#work.size > 0;
  }

  /** Tries a step of the setup once more if a fault may have made it fail. */
  async repeatIfInterrupted<Result>(step: () => Promise<Result>): Promise<Result> {
    try {
      return await step();
    } catch (error) {
      if (this.injections.length === 0) throw error;
      await this.idle();
      return await step();
    }
  }

  /** Resolves when all faults so far are healed. */
  async idle(): Promise<void> {
    while (this.#work.size > 0) await Promise.all(this.#work);
  }

  #track(work: () => Promise<void>): void {
    const done: Promise<unknown> = work()
      .catch((error: unknown) => {
        if (this.stage !== 'end') this.error ??= error;
      })
      .finally(() => this.#work.delete(done));
    this.#work.add(done);
  }

  async kill(service: NodeId, power?: PowerFate): Promise<void> {
    await this.#control?.kill(service, power);
    for (const listener of this.onDown) listener(service);
  }

  async crash(service: NodeId, power?: PowerFate): Promise<void> {
    await this.kill(service, power);
    await this.restart(service);
  }

  /** Adds a further crash of the trial to the evidence of its latest fault, which must be healed. */
  recordCrash(service: NodeId, power?: PowerFate): void {
    const record = this.records.findLast(({ id }) => id === this.trial.at(-1)?.id);
    if (record === undefined) return;
    const crash = `${service} ${power === undefined ? 'is killed' : 'loses power'}`;
    const summary = `${record.evidence.summary}; then ${crash} at ${(this.clock.now() / 1e9).toFixed(3)} s`;
    // The fault log holds the same record.
    Object.assign(record.evidence, { summary });
  }

  /** Leaves a service down if the controller holds it down. */
  async restart(service: NodeId): Promise<void> {
    await (this.faults?.retry(service) ?? this.#control?.restart(service));
  }

  /** Giving up is a proper reaction to a failed sync or start, so its next exit is not a crash. */
  allowExit(service: NodeId, powerAtExit?: PowerFate): void {
    this.#mayExit.set(service, powerAtExit);
  }

  mayExit(service: NodeId): boolean {
    return this.#mayExit.has(service);
  }

  hasFileFault(service: NodeId): boolean {
    return this.injections.some(({ point }) => point.kind === 'files' && point.node === service);
  }

  endTrial(): void {
    this.trial = [];
  }

  /** Withdraws `allowExit`. */
  forbidExit(service: NodeId): void {
    this.#mayExit.delete(service);
  }

  /** After a fault in the first start, restarts whatever fails, as an operator would. */
  absorbs(exit: NodeExit): boolean {
    for (const listener of this.onDown) listener(exit.node);
    const isStarting = this.stage === 'start' && this.injections.length > 0;
    const power = this.#mayExit.get(exit.node);
    const isAllowed = this.#mayExit.delete(exit.node);
    if (isStarting ? exit.code === 0 : !isAllowed || this.stage === 'end') return false;
    const exits = isStarting ? this.start.noteExit(exit) : 1;
    this.#track(async () => {
      await sleep(this.clock, exits > 1 ? restartDelayMs(Math.min(exits, BACK_OFFS_MAX)) : 0);
      if (power !== undefined) await this.kill(exit.node, power);
      if (this.stage !== 'end' && !this.start.signal.aborted) await this.restart(exit.node);
    });
    return true;
  }
}
