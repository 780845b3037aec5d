// Waits for the system to recover whenever its last active fault has been healed. Recovery takes two
// rounds with a pause between them, because a system may serve for a moment and then fail. In a
// cluster, the second round also waits for each node and shard.
//
//   fault ├────┤                           ├── next fault
//   ops    ✗ ✗ ✗ ✗ ✗ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓
//              └ round ┘ pause └ round ┘
//
// The watch does the same under a written plan, which only does not wait for it. That is why a
// resolved plan reproduces a simulation exactly.

import { nemesisOf } from '../../../nemeses/index.ts';
import type { Patience, Probes } from '../../../workloads/probes.ts';
import { type Clock, nextPoll, OVER, sleep } from '../../base/clock.ts';
import type { FaultRecord, FaultRecovery } from '../../faults/fault-record.ts';
import type { Op } from '../../history/types.ts';
import type { NodeId } from '../../node/types.ts';
import type { UnreadyPod } from '../../runtime/abilities/orchestrator.ts';
import type { Remote } from '../../runtime/abilities/remote.ts';
import { stallExcuse } from '../judging/tunnel-stalls.ts';
import type { NodeNeeds } from '../nodes/node-needs.ts';
import type { ShardRecovery } from '../nodes/shard-recovery.ts';
import type { Baseline } from './baseline.ts';
import { Round } from './round.ts';
import type { NodeNeed, Obstacle } from './service.ts';
import { Starvation } from './starvation.ts';
import { unreadyPodObstacle } from './unready-pod.ts';

/** Short compared with a recovery, so that polling barely delays the next fault. */
const TICK_MS = 20;
/**
 * A system serves for as long as it took to recover, within these bounds, before the next round.
 * The minimum gives a relapse time to appear, and the maximum leaves time for further faults.
 */
const PAUSE_MS = { minimum: 500, maximum: 3_000 };
/**
 * In a repetition on a starved host, a node gets the limit this many times. Starvation begins at
 * about a third of a processor, so a node that is only slow then has the time that it was promised.
 */
const STARVED_LIMITS = 3;

export interface RecoveryWatchParts {
  readonly clock: Clock;
  readonly baseline: Baseline;
  readonly probes: Probes | undefined;
  readonly patience: Patience;
  /** See `ServiceNeeds.scarce`. */
  readonly scarce?: readonly string[] | undefined;
  /** Absent unless the system is a cluster. */
  readonly nodeNeeds?: NodeNeeds | undefined;
  /** Read at the start of each round. */
  readonly limitMs: number;
  /** The limit of the first round, if it is longer. */
  readonly startLimitMs?: number | undefined;
  readonly isRealTime: boolean;
  /** Absent without a tunnel. */
  readonly stalls?: Remote['stalls'] | undefined;
  readonly remoteShare?: Remote['processorShare'] | undefined;
  /** Why the nodes are not known to be up since that time; null if they are. */
  readonly nodesObstacle: (since: number) => Obstacle | null;
  /** Why a node is down that something else than Ordeal starts. A clause. */
  readonly whyDown?: () => string | undefined;
  /** Always null unless the nodes are pods. */
  readonly unreadyPod?: (() => UnreadyPod | null) | undefined;
  /** Undefined unless the nodes are pods. See `Orchestrator.readinessLagMs`. */
  readonly readinessLagMs?: number | undefined;
  /** See `RunObserver.repeatsRecovery`. */
  readonly isRepetition?: boolean;
  /** Whether waiting is pointless, because the run cannot be `valid` any more. */
  readonly isFutile: () => boolean;
  /** Returns a function to call when the wait ends. */
  readonly onWait: (wait: RecoveryWait) => () => void;
  readonly onFailure: (obstacle: Obstacle) => void;
  readonly signal: AbortSignal;
}

export interface RecoveryWait {
  /** It follows "waiting for". */
  readonly awaited: string;
  /** Set for the recovery from these faults. */
  readonly healed?: readonly FaultRecord[];
  readonly limitMs?: number;
  /** A clause, such as `no write has succeeded`. */
  unserved(): string | undefined;
}

export interface FailedRecovery {
  /** The faults since the system last worked, in the order of healing. Empty before the first. */
  readonly faults: readonly FaultRecord[];
  readonly obstacle: Obstacle;
  readonly waitedMs: number;
  /** Evidence that the host was starved; null if there is none. */
  readonly starvation: string | null;
  /** Set if the tunnel stalled for much of the wait. */
  readonly stall?: string | undefined;
  /** The node that did not return, unless it keeps exiting. */
  readonly absent?: NodeId | undefined;
  /** Set if a node again did not return, so that starvation is no excuse. */
  readonly isRepeated?: boolean;
}

export class RecoveryWatch {
  /** By fault id. */
  readonly outcomes = new Map<string, FaultRecovery>();
  /** The first one. */
  failure: FailedRecovery | null = null;
  /** The round in progress. */
  round: Round | null = null;
  /** False once the workload has no more operations, so that only the nodes can be checked. */
  hasLoad = true;
  /** When the system last recovered from a fault. */
  recoveredAt = 0;
  readonly #parts: RecoveryWatchParts;
  readonly #active = new Set<string>();
  /** Procedures last long, and the system is meant to serve during them. */
  readonly #procedures = new Set<string>();
  /** The faults healed since the last recovery, or else those of that recovery. */
  #healed: FaultRecord[] = [];
  #hasRecovered = false;
  #wait: AbortController | null = null;
  /** The first wait, once the system serves and only single nodes are missing. */
  #joinWait: AbortController | null = null;
  #shards: ShardRecovery | null = null;
  #isLastWait = false;
  #isPostponed = false;

  constructor(parts: RecoveryWatchParts) {
    this.#parts = parts;
  }

  /** Whether a write has ever succeeded. */
  get hasServed(): boolean {
    return this.#parts.baseline.hasServed;
  }

  get firstWriteAt(): number | null {
    return this.#parts.baseline.firstWriteAt;
  }

  /** Whether the wait for the first successful write is still in progress. */
  get isStarting(): boolean {
    return this.isWaiting && this.#parts.baseline.isEmpty && !this.#parts.signal.aborted;
  }

  get spent(): readonly string[] {
    return this.#parts.baseline.spent;
  }

  get limitMs(): number {
    return this.#parts.limitMs;
  }

  get hasActiveFault(): boolean {
    return this.#active.size > 0;
  }

  get isWaiting(): boolean {
    return this.#wait !== null;
  }

  /** How much of its limit the round in progress has used. */
  get waitedMs(): number {
    return this.round === null ? 0 : (this.#parts.clock.now() - this.round.from) / 1e6;
  }

  op(op: Op): void {
    this.#parts.baseline.op(op);
    if (op.process === 'nemesis') return;
    this.round?.op(op);
    this.#shards?.op(op);
  }

  injected({ id, kind }: Pick<FaultRecord, 'id' | 'kind'>): void {
    if (nemesisOf(kind).procedure !== undefined) this.#procedures.add(id);
    else this.suspend(id);
  }

  /** No recovery is tested until this disturbance is healed, or `resume` is called. */
  suspend(id: string): void {
    this.#active.add(id);
    this.cancel();
  }

  resume(id: string): void {
    this.#active.delete(id);
    if (this.hasServed) this.reconsider();
  }

  healed(fault: FaultRecord): void {
    this.#active.delete(fault.id);
    this.#procedures.delete(fault.id);
    if (this.#hasRecovered) this.#healed = [];
    this.#hasRecovered = false;
    this.#healed.push(fault);
    // A system that has never served has nothing to recover.
    if (this.#parts.baseline.hasServed) this.#begin((signal) => this.#awaitRecovery(signal));
  }

  /** Tests once that the system works, unless a fault is active or a wait is in progress. */
  verify(): void {
    const { baseline } = this.#parts;
    this.#begin((signal) =>
      baseline.hasServed ? this.#awaitEachPart(true, signal) : this.#awaitStart(signal),
    );
  }

  /** A node that is too late does not fail this wait. The run reports it if it never serves. */
  async #awaitStart(signal: AbortSignal): Promise<void> {
    const { clock, nodeNeeds, isFutile, onWait, startLimitMs = 0 } = this.#parts;
    const limitMs = Math.max(this.limitMs, startLimitMs);
    const from = clock.now();
    // The nodes have just been found ready.
    const servedAt = await this.#awaitRound(false, signal, -1, nodeNeeds?.atStart(), limitMs);
    if (servedAt === null || nodeNeeds === undefined) return;
    this.#joinWait = this.#wait;
    let joining: readonly NodeId[] = [];
    const endWait = onWait({
      awaited: 'each node to serve before the first fault',
      unserved: () => `${joining.join(', ')} served no request yet`,
    });
    while (!signal.aborted && !this.#parts.signal.aborted && this.hasLoad && !isFutile()) {
      joining = nodeNeeds.joining((clock.now() - from) / 1e6);
      if (joining.length === 0 || this.#procedures.size > 0) break;
      await nextPoll(clock, TICK_MS, signal);
    }
    endWait();
  }

  /** A system may fail some time after it has recovered. One that never served is not awaited. */
  verifyAtEnd(isCrashing: boolean): void {
    const { baseline, nodeNeeds, readinessLagMs } = this.#parts;
    const isFailing = baseline.isFailing || nodeNeeds?.isFailing;
    const hasLateParts = nodeNeeds?.hasShards || readinessLagMs !== undefined;
    const isUnproven = this.#healed.length > 0 && (!this.#hasRecovered || hasLateParts);
    this.#isLastWait = true;
    if (this.#wait === this.#joinWait) this.cancel();
    if (!baseline.hasServed) this.cancel();
    else if (isFailing || isCrashing || isUnproven) this.verify();
  }

  /** Resolves to whether the system works and has no fault, after at most `limitMs`. */
  async awaitService(limitMs: number, awaitsProcedures = false): Promise<boolean> {
    const { clock, signal } = this.#parts;
    const end = clock.now() + (limitMs - TICK_MS) * 1e6;
    while (this.failure === null && !signal.aborted && clock.now() < end) {
      const hasFault = this.#active.size > 0 || (awaitsProcedures && this.#procedures.size > 0);
      if (!this.isWaiting && !hasFault) return true;
      await nextPoll(clock, TICK_MS, signal);
    }
    return false;
  }

  /** Also ends if the first round fails. */
  async awaitFirstWrite(): Promise<void> {
    while (this.isStarting) await nextPoll(this.#parts.clock, TICK_MS, this.#parts.signal);
  }

  /** Ends the wait in progress, because a sweep has seen the system serve. */
  confirm(): void {
    if (this.#wait === null) return;
    this.#record('recovered', this.#parts.clock.now());
    this.#hasRecovered = true;
    this.cancel();
  }

  /** Applies the full test to the latest faults, even if they were confirmed. */
  reconsider(): void {
    this.#begin((signal) => this.#awaitRecovery(signal));
  }

  /** A system without requests cannot show that it serves, so a wait starts again after `work`. */
  async suspendDuring(work: () => Promise<void>): Promise<void> {
    const wait = this.#wait;
    this.#wait = null;
    this.round = null;
    wait?.abort(OVER);
    await work();
    if (wait !== null) this.reconsider();
  }

  /** No round ends during an operator's `work`, and the limit begins again after it. */
  async postponeDuring(work: () => Promise<void>): Promise<void> {
    this.#isPostponed = true;
    await work().finally(() => {
      this.#isPostponed = false;
      this.round?.postpone(this.#parts.clock.now());
    });
  }

  /** Ends the wait in progress without a result. */
  cancel(): void {
    if (this.#wait === null) return;
    this.#wait.abort(OVER);
    this.#wait = null;
    this.round = null;
    this.#record('interrupted', this.#parts.clock.now());
  }

  #begin(wait: (signal: AbortSignal) => Promise<unknown>): void {
    if (this.#active.size > 0 || this.isWaiting || this.failure !== null) return;
    const own = new AbortController();
    this.#wait = own;
    void wait(own.signal).then(() => {
      if (this.#wait === own) this.cancel();
    });
  }

  async #awaitRecovery(signal: AbortSignal): Promise<void> {
    const { clock } = this.#parts;
    const from = clock.now();
    const recoveredAt = await this.#awaitRound(false, signal);
    if (recoveredAt === null) return;
    this.#record('recovered', recoveredAt);
    this.#hasRecovered = true;
    const tookMs = Math.round((recoveredAt - from) / 1e6);
    await sleep(clock, Math.min(PAUSE_MS.maximum, Math.max(PAUSE_MS.minimum, tookMs)), signal);
    if (signal.aborted) return;
    const confirmedAt = await this.#awaitEachPart(false, signal, from);
    // A procedure may have ended meanwhile.
    if (confirmedAt !== null) this.#record('recovered', confirmedAt);
  }

  /** A round that includes each node of a cluster, and then each shard. */
  async #awaitEachPart(
    acceptsRefusals: boolean,
    signal: AbortSignal,
    upSince?: number,
  ): Promise<number | null> {
    const { clock, nodeNeeds, limitMs, isFutile } = this.#parts;
    const from = clock.now();
    const shards = nodeNeeds?.watchShards(from, limitMs) ?? null;
    this.#shards = shards;
    let endWait: (() => void) | undefined;
    try {
      const perNode = nodeNeeds?.afterFault();
      const servedAt = await this.#awaitRound(acceptsRefusals, signal, upSince, perNode);
      if (servedAt !== null && !(await this.#awaitPods(from, signal))) return null;
      if (servedAt === null || shards === null) return servedAt;
      endWait = this.#parts.onWait({
        awaited: 'each shard to serve',
        unserved: () => undefined,
      });
      while (this.hasLoad && shards.isAwaited(clock.now(), this.#isLastWait)) {
        await nextPoll(clock, TICK_MS, signal);
        if (signal.aborted || this.#parts.signal.aborted || isFutile()) return null;
      }
      const obstacle = this.#procedures.size > 0 ? null : shards.obstacle(clock.now());
      if (obstacle === null) return servedAt;
      this.#fail(this.#failureOf(obstacle, from, null));
      return null;
    } finally {
      endWait?.();
      if (this.#shards === shards) this.#shards = null;
    }
  }

  /** Ordeal's clients reach a pod that is not ready, but those of an application do not. */
  async #awaitPods(from: number, signal: AbortSignal): Promise<boolean> {
    const { clock, unreadyPod, readinessLagMs = 0, isFutile, onWait, remoteShare } = this.#parts;
    const last = this.#healed.at(-1);
    if (unreadyPod === undefined || last === undefined) return true;
    // No later wait would see a probe that has been failing since the last fault.
    const isTooEarly = (): boolean =>
      this.#isLastWait && clock.now() < last.healedAt + readinessLagMs * 1e6;
    if (unreadyPod() === null && !isTooEarly()) return true;
    const starvation = new Starvation(this.limitMs, remoteShare);
    const endWait = onWait({
      awaited: 'each pod to be ready',
      unserved: () =>
        unreadyPod()?.text ?? `a failing probe would show only after ${readinessLagMs / 1_000} s`,
    });
    try {
      for (let pod = unreadyPod(); pod !== null || isTooEarly(); pod = unreadyPod()) {
        const before = clock.now();
        if (
          pod &&
          before > Math.max(pod.startingUntil, from + (this.limitMs + pod.probeMs) * 1e6)
        ) {
          const obstacle = await unreadyPodObstacle(pod);
          if (!signal.aborted) this.#fail(this.#failureOf(obstacle, from, starvation, pod.node));
          return false;
        }
        await nextPoll(clock, TICK_MS, signal);
        if (signal.aborted || this.#parts.signal.aborted || isFutile()) return false;
        starvation.paused(TICK_MS, (clock.now() - before) / 1e6);
      }
      return true;
    } finally {
      endWait();
    }
  }

  /** Resolves to when the system worked; null if it did not, or if that is unknown. */
  async #awaitRound(
    acceptsRefusals: boolean,
    signal: AbortSignal,
    upSince = this.#parts.clock.now(),
    perNode?: readonly NodeNeed[],
    limitMs = this.limitMs,
  ): Promise<number | null> {
    const { clock, baseline, probes, isRealTime, nodesObstacle, isFutile } = this.#parts;
    const from = clock.now();
    const needs = {
      ...baseline.needs(acceptsRefusals),
      nodes: perNode,
      scarce: this.#parts.scarce,
    };
    const { patience } = this.#parts;
    const round = new Round({ needs, probes, patience, limitMs, from });
    const starvation = isRealTime ? new Starvation(limitMs, this.#parts.remoteShare) : null;
    this.round = round;
    // The limits that a repetition has missed. The first one stands if the node returns late.
    const missed: FailedRecovery[] = [];
    const endWait = this.#parts.onWait({
      awaited: 'the system to serve',
      healed: this.#healed,
      limitMs,
      unserved: () => round.describe(clock.now()),
    });
    try {
      for (let before = from; ;) {
        await nextPoll(clock, TICK_MS, signal);
        if (signal.aborted || this.#parts.signal.aborted || isFutile()) return null;
        const now = clock.now();
        starvation?.paused(TICK_MS, (now - before) / 1e6);
        before = now;
        if (this.#isPostponed) continue;
        if (this.#procedures.size > 0) round.postpone(now);
        const nodes = this.#procedures.size > 0 ? null : nodesObstacle(upSince);
        // The final observations will show whether these requests had their effects.
        const isHurried = patience.isHurried() && nodes === null && round.isServing(now);
        if (isHurried && !round.hasPassed(now)) return null;
        round.allowLateWork(now);
        // A short wait has too few samples to show that the host was starved.
        const isHopeless = nodes?.isPermanent === true && !starvation?.evidence;
        const isOverdue = isHopeless || round.isOverdue(now);
        // A script may end shortly before the deadline, with the failure that it was written from.
        const isUndecided =
          !round.hasPassed(now) && (this.hasLoad || round.obstacle(now)?.isCertain);
        if (!isOverdue && (nodes !== null || isUndecided)) continue;
        const obstacle = isOverdue ? this.#obstacleOf(round, nodes) : null;
        const node = obstacle && (obstacle.node ?? obstacle.exit?.node ?? nodes?.node);
        const failure = obstacle && this.#failureOf(obstacle, from, starvation, node);
        if (failure?.isRepeated && failure.starvation && missed.push(failure) < STARVED_LIMITS) {
          round.postpone(now);
          continue;
        }
        this.round = null;
        if (failure === null) {
          const hasPassed = missed.length === 0 && (this.hasLoad || round.hasPassed(now));
          return hasPassed ? round.passedAt(now) : null;
        }
        this.#fail(failure);
        return null;
      }
    } finally {
      endWait();
      if (missed[0] && this.failure === null) this.#fail({ ...missed[0], isRepeated: false });
    }
  }

  /** `node` is the one that did not return, if any. */
  #failureOf(
    obstacle: Obstacle,
    from: number,
    starvation: Starvation | null,
    node?: NodeId | null,
  ): FailedRecovery {
    const { clock, stalls, isRepetition = false } = this.#parts;
    const now = clock.now();
    const why = this.#parts.whyDown?.();
    return {
      ...{ faults: [...this.#healed], waitedMs: (now - from) / 1e6 },
      obstacle:
        why && why !== obstacle.text ? { ...obstacle, text: `${obstacle.text}; ${why}` } : obstacle,
      stall: stallExcuse(stalls?.() ?? [], { from, to: now }),
      starvation: starvation?.evidence ?? null,
      absent: node && !obstacle.exit ? node : undefined,
      isRepeated: isRepetition && obstacle.isCertain && Boolean(node),
    };
  }

  #fail(failure: FailedRecovery): void {
    this.failure = failure;
    for (const { id } of failure.faults) this.outcomes.delete(id);
    this.#record('not-recovered', this.#parts.clock.now());
    this.#parts.onFailure(failure.obstacle);
  }

  /** A crash loop explains an outage. A silent node may itself be a consequence of the outage. */
  #obstacleOf(round: Round, nodes: Obstacle | null): Obstacle | null {
    if (nodes?.isCertain && nodes.exit) return nodes;
    const obstacle = round.obstacle(this.#parts.clock.now());
    if (obstacle?.isCertain) return obstacle;
    return (this.hasLoad && !nodes?.isCertain ? obstacle : null) ?? nodes;
  }

  /** For the faults that have no outcome yet. */
  #record(outcome: FaultRecovery['outcome'], time: number): void {
    if (outcome === 'recovered') this.recoveredAt = time;
    const faults = this.#healed.slice(
      this.#healed.findLastIndex(({ id }) => this.outcomes.has(id)) + 1,
    );
    const afterMs = Math.max(0, Math.round((time - (faults.at(-1)?.healedAt ?? 0)) / 1e6));
    for (const { id } of faults) this.outcomes.set(id, { outcome, afterMs });
  }
}
