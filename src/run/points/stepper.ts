// Performs a workload's operations one at a time, and waits for the system to serve after a fault.

import { READ_FOOTPRINT } from '../../../checkers/footprints/reading.ts';
import type { ProbedRun } from '../../../workloads/probes.ts';
import type { Workload } from '../../../workloads/workload.ts';
import { sleep } from '../../base/clock.ts';
import type { JsonObject } from '../../base/json.ts';
import type { Generator, GeneratorContext, Step } from '../../generator/generator.ts';
import { done, pending, perform } from '../../generator/step.ts';
import type { OpTemplate } from '../../generator/template.ts';
import type { Op } from '../../history/types.ts';
import type { Cluster } from '../../runtime/types.ts';
import type { RunClients } from '../clients/run-clients.ts';
import type { Monitor } from '../live/monitor.ts';
import type { NodeExits } from '../live/node-exits.ts';
import type { Recording } from '../live/recording.ts';
import type { RunSignals } from '../live/run-signals.ts';
import type { Supervisor } from '../live/supervisor.ts';
import { isRegularRefusal } from '../recovery/service.ts';
import type { RecoveryWatch } from '../recovery/watch.ts';
import type { TopologyWatch } from '../topology/watch.ts';
import type { RunSpec } from '../types.ts';

/** The parts of a live run that explorers use. */
export interface SteppedRun {
  readonly cluster: Cluster;
  readonly clients: RunClients;
  readonly monitor: Monitor;
  readonly topology: TopologyWatch;
  readonly signals: RunSignals;
  readonly supervisor: Supervisor;
  readonly recording: Recording;
  readonly exits: NodeExits;
  readonly recovery: RecoveryWatch | null;
}

/** An action of business rules. Missing values are generated. */
export interface Request {
  readonly action?: string | undefined;
  readonly values?: JsonObject | undefined;
  /** Uses the resource as it is, even if it is used up. */
  readonly skipsRenewal?: boolean;
}

/** How long a workload may take to offer its next operation. */
const OFFER_MS = 1_000;
/** Each poll queries the runtime, so it is made less often than the recovery is checked. */
const POLL_NS = 500e6;
/**
 * The pause grows with the wait: a quick recovery is seen at once, and a slow one costs few
 * requests.
 */
const RETRY_MS = { minimum: 10, maximum: 100 };
/** After this long or this many refusals, the recovery watch decides. */
const QUICK_RECOVERY = { ns: 8e9, refusals: 50 };
/** A run ends at this many events and observed rows, which bounds a sweep's memory. */
const SIZE_MAX = 400_000;
/** An event has several fields, so it counts for more memory than one observed row. */
const EVENT_SIZE = 10;

export class Stepper {
  readonly live: SteppedRun;
  readonly work: ProbedRun;
  /** The rest of the workload's generator. */
  load: Generator;
  /** Set to end the main phase. */
  isEnded = false;
  /** Set to go straight to the final observations, without another request. */
  isFrozen = false;
  readonly #operations: Workload['operations'];
  /** The order in which actions take turns. */
  readonly #turns: readonly string[];
  readonly #busy = new Set<number>();
  readonly #deadline: number;
  #turn = 0;
  #size = 0;
  #isExhausted = false;

  constructor(spec: RunSpec, { operations }: Workload, work: ProbedRun, live: SteppedRun) {
    this.live = live;
    this.work = work;
    this.load = work.generator;
    this.#operations = operations;
    this.#turns = work.probes?.turns(work.required) ?? [];
    this.#deadline = this.now + spec.timeLimitMs * 1e6;
  }

  get now(): number {
    return this.live.cluster.clock.now();
  }

  get isCutShort(): boolean {
    return this.now >= this.#deadline || this.#size > SIZE_MAX;
  }

  /** Whether the run was aborted or frozen, or the system is down for good. */
  get isStopped(): boolean {
    const { signals, recovery, exits } = this.live;
    if (this.isFrozen) return true;
    return signals.work.aborted || recovery?.failure != null || exits.hasAbandonedNode;
  }

  /** Whether no further trial may begin. */
  get isOver(): boolean {
    return this.isEnded || this.#isExhausted || this.isStopped || this.isCutShort;
  }

  sleep(ms: number): Promise<void> {
    return sleep(this.live.cluster.clock, ms, this.live.signals.work);
  }

  /** Resolves to whether the condition held in time. */
  async until(holds: () => boolean, limitMs: number): Promise<boolean> {
    const from = this.now;
    while (!holds() && !this.isStopped && this.now < from + limitMs * 1e6)
      await this.sleep(this.#pauseMs(from));
    return holds();
  }

  #pauseMs(from: number): number {
    const shareMs = Math.round((this.now - from) / 1e7);
    return Math.min(RETRY_MS.maximum, Math.max(RETRY_MS.minimum, shareMs));
  }

  /** Performs an action after its renewal, or else the workload's next operation. Null if there was none. */
  next({ action, values, skipsRenewal }: Request = {}): Promise<Op | null> {
    const { probes, required } = this.work;
    if (probes === undefined) return this.#one((context) => this.load.next(context));
    const send = (f: string): Promise<Op | null> => this.perform(probes.request(f, values));
    if (action === undefined || !required.includes(action))
      return send(this.#turns[this.#turn++ % this.#turns.length] as string);
    const renewal = skipsRenewal ? undefined : probes.renewalOf(action);
    if (renewal === undefined) return send(action);
    // A refill may be refused because the resource is still there.
    return send(renewal).then((op) =>
      op !== null && (op.type === 'ok' || isRegularRefusal(op, this.#operations))
        ? send(action)
        : op,
    );
  }

  /** Only for business rules, whose generator accepts the events of other operations. */
  perform(template: OpTemplate): Promise<Op | null> {
    return this.#one(({ time, free, processes }) => {
      // One client for each replica is enough, and each further one would have to log in.
      const replicas = Math.max(
        1,
        Math.min(free.length, this.live.clients.renewal.clientNodes.length),
      );
      const thread = free[Math.floor(time / 1e3) % replicas] as number;
      return perform({ ...template, time, process: processes[thread] as number }, this.load);
    });
  }

  async #one(offer: (context: GeneratorContext) => Step): Promise<Op | null> {
    let thread: number | null = null;
    let completion: Op | null = null;
    const narrowed = (context: GeneratorContext): GeneratorContext => ({
      ...context,
      free: context.free.filter((each) => each === thread || !this.#busy.has(each)),
    });
    const generator: Generator = {
      next: (whole) => {
        const context = narrowed(whole);
        if (thread !== null || context.free.length === 0) return done;
        const step = offer(context);
        this.#isExhausted ||= step.kind === 'done';
        if (step.kind === 'done') return step;
        if (step.kind === 'op' && step.op.time > context.time)
          return pending(generator, step.op.time);
        this.load = step.rest;
        if (step.kind === 'pending') return pending(generator, step.wake);
        thread = context.processes.indexOf(step.op.process);
        this.#busy.add(thread);
        return perform(step.op, generator);
      },
      update: (context, event) => {
        this.load = this.load.update(narrowed(context), event);
        this.#size += EVENT_SIZE + (Array.isArray(event.value) ? event.value.length : 0);
        if (event.type !== 'invoke') completion = event;
        return generator;
      },
    };
    await this.live.clients.interpret(generator, OFFER_MS);
    if (thread !== null) this.#busy.delete(thread);
    return completion;
  }

  /**
   * Repeats a request until a write succeeds, and returns that. Null if the system needed the full
   * test of the recovery watch, which the end of the run applies in any case.
   */
  async awaitService(request: Request = {}): Promise<Op | null> {
    const from = this.now;
    const hasWrites = Object.values(this.#operations).some(({ idempotent }) => !idempotent);
    let refusals = 0;
    // A slow restart should not cost the full test, which keeps half of its limit.
    const quickNs = Math.max(QUICK_RECOVERY.ns, ((this.live.recovery?.limitMs ?? 0) / 2) * 1e6);
    while (this.now - from < quickNs && refusals < QUICK_RECOVERY.refusals) {
      if (this.isStopped) return null;
      const op = await this.next(refusals === 0 ? request : { action: request.action });
      if (op?.type === 'ok' && !(hasWrites && this.#operations[op.f]?.idempotent)) {
        this.live.recovery?.confirm();
        return op;
      }
      if (op !== null && (op.type === 'ok' || isRegularRefusal(op, this.#operations))) refusals++;
      else await this.sleep(this.#pauseMs(from));
    }
    await this.awaitRecovery();
    return null;
  }

  /** Continues the load until the recovery watch has decided. */
  async awaitRecovery(): Promise<void> {
    const watch = this.live.recovery;
    if (watch !== null && this.#isExhausted) watch.hasLoad = false;
    watch?.reconsider();
    const from = this.now;
    const failed = new Set<string>();
    let polledAt = Number.NEGATIVE_INFINITY;
    while (watch?.isWaiting && !this.live.signals.work.aborted) {
      if (this.now - polledAt >= POLL_NS) {
        await this.live.monitor.poll();
        polledAt = this.now;
      }
      if (this.work.probes === undefined) await this.next();
      else await this.#sendProbe(failed);
      await this.sleep(this.#pauseMs(from));
    }
  }

  /** One turn of all recorded actions may outlast the limit, so it counts from the latest prompt success. */
  async #sendProbe(failed: Set<string>): Promise<void> {
    const round = READ_FOOTPRINT in this.#operations ? this.live.recovery?.round : null;
    const unserved = round?.unserved(this.now);
    const op = await this.#one((context) => this.#probe(context));
    if (op === null || !unserved?.includes(op.f)) return;
    if (op.type !== 'ok') failed.add(op.f);
    else if (!failed.has(op.f)) round?.postpone(this.now);
  }

  #probe({ time, free, processes }: GeneratorContext): Step {
    const { probes } = this.work;
    const turn = this.#turn++;
    const process = processes[free[turn % free.length] as number] as number;
    const round = this.live.recovery?.round;
    // A recording has too many actions to send each twice within the limit of a recovery.
    const unserved = (READ_FOOTPRINT in this.#operations && round?.unserved(time)) || [];
    const last = unserved.findLast((action) => probes?.renewalOf(action) === undefined);
    const probe =
      round?.takeProbe(time, () => process) ??
      (probes?.request(last ?? (this.#turns[turn % this.#turns.length] as string)) as OpTemplate);
    return perform({ ...probe, time, process }, this.load);
  }
}
