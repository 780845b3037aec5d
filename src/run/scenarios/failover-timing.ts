// How long a failover takes, and the lengths of a scenario's waits that follow from it.

import { sleep } from '../../base/clock.ts';
import { USUAL_FAILOVER_MS } from '../../faults/plan/rehearsal.ts';
import { declaresFixedPrimary, type Expectation } from '../../system/failover.ts';
import { runDefaults } from '../defaults.ts';
import type { LiveRun } from '../live/live-run.ts';
import { expectationIn, scaleRecovery } from '../stages/failover.ts';
import type { PreparedRun } from '../stages/prepare.ts';
import { retirementMs } from '../topology/served-keys.ts';
import type { Scope } from './scope.ts';

/** A lucky election must not make the later faults too short for any other. */
const FAILOVER_MS_MIN = 1_000;
/** An election, a second one after a split vote, and time for the clients to find the winner. */
export const USUAL_FAILOVERS = 3;
/** Servers may first have to start and reconnect, which the measured failover does not include. */
const RESTART_MS = 12_000;

export class FailoverTiming {
  /** The first failover of this run. */
  measuredMs: number | undefined;
  /** The first failover of the current scenario. */
  ownMs: number | undefined;
  /** Whether a wait of this run or its sweep has used the whole limit. */
  hasWaited = false;
  readonly #run: PreparedRun;
  readonly #live: LiveRun;
  readonly #scope: Scope;
  #plannedMs: number | undefined;
  #awaitsReadiness = true;

  constructor(run: PreparedRun, live: LiveRun, scope: Scope) {
    this.#run = run;
    this.#live = live;
    this.#scope = scope;
  }

  get expectation(): Expectation {
    return expectationIn(this.#run, this.#live, this.#scope.hasLeader);
  }

  /** The limit, and the time that the writes then need to show that every shard serves. */
  get provenWithinMs(): number {
    const { mayServeOnlyOthers } = this.#live.topology;
    return this.withinMs + (mayServeOnlyOthers ? retirementMs(this.#run.spec.rate ?? 0) : 0);
  }

  /** In this run, or earlier in its sweep. */
  get hasFailedOver(): boolean {
    return (this.#plannedMs ?? this.measuredMs) !== undefined;
  }

  /** How long a quorum gets to serve again, if the config does not promise that it does. */
  get patienceMs(): number {
    const isLikely = this.hasFailedOver || !this.#scope.hasLeader;
    return isLikely ? this.restartMs : this.of(USUAL_FAILOVERS);
  }

  /**
   * Waits before the next fault. No operation shows that a member without clients has rejoined, or that
   * an outside elector counts it, so the cluster must stay ready for as long as a failover takes. A
   * former primary may answer at first, and then stop to rewind its log.
   */
  async settle(signal: AbortSignal): Promise<void> {
    const { clock } = this.#live.cluster;
    const end = clock.now() + (this.of(1) + this.#run.recoverWithinMs) * 1e6;
    while (this.isSettling && !signal.aborted) {
      this.#run.dependencies.observer.activity?.('waiting for every member to stay ready');
      await sleep(clock, this.#settlingMs, signal);
      // A member that outlasts the limit is left to the recovery check, and must not delay each fault.
      this.#awaitsReadiness &&= clock.now() < end;
    }
  }

  get isSettling(): boolean {
    return this.#settlingMs > 0;
  }

  get #settlingMs(): number {
    const { recovery, cluster, topology, readyAt, unreadyAt } = this.#live;
    const { groups, gateways, bystanders } = topology.map;
    const isVisible =
      gateways.length + bystanders.length === 0 && groups.every(({ electedBy }) => !electedBy);
    // The API server or an operator may elect among pods, unless their own majority is said to suffice.
    const mayBeElected =
      cluster.orchestrator !== undefined &&
      this.#run.dependencies.system.progressCore !== 'majority';
    if ((isVisible && !mayBeElected) || !recovery?.recoveredAt || !this.hasFailedOver) return 0;
    if (this.#awaitsReadiness && unreadyAt > readyAt) return this.of(1);
    const since = Math.max(recovery.recoveredAt, this.#awaitsReadiness ? unreadyAt : 0);
    return Math.ceil(this.of(1) - (cluster.clock.now() - since) / 1e6);
  }

  /** How long a node gets to start and rejoin. */
  get restartMs(): number {
    // The time of an eviction says little about that of a rejoin.
    const statedMs = this.#scope.hasPeers ? (this.#declaredMs ?? 0) : 0;
    return Math.max(this.of(USUAL_FAILOVERS), RESTART_MS, statedMs);
  }

  get withinMs(): number {
    return this.#declaredMs ?? runDefaults.failoverWithinMs;
  }

  get #declaredMs(): number | undefined {
    return this.#run.dependencies.system.recovery?.failoverWithinMs;
  }

  /** The clients may first have to give up their requests to a node that is gone. */
  get writesMs(): number {
    return this.#run.spec.operationTimeoutMs + FAILOVER_MS_MIN;
  }

  /** The length of this many failovers. */
  of(failovers: number): number {
    return Math.round(failovers * Math.max(FAILOVER_MS_MIN, this.#failoverMs));
  }

  /**
   * Like `of`, for a wait in which only clients and messages must get through. Half a failover gives
   * each client the time to abandon one request and send another.
   */
  brief(failovers: number): number {
    return Math.min(this.of(failovers), Math.round(2 * failovers * this.writesMs));
  }

  /** Whether the config says that no other node takes over from the group's leader. */
  get isFixed(): boolean {
    return declaresFixedPrimary(this.#run.dependencies.system, this.#scope.group);
  }

  get #failoverMs(): number {
    return this.#plannedMs ?? this.measuredMs ?? this.#declaredMs ?? USUAL_FAILOVER_MS;
  }

  /** The length of a stall or a delay. A part of a failover must be shorter than the real one. */
  slowdownMs(failovers: number | undefined): number {
    if (failovers === undefined) return Math.max(this.of(2), this.#run.spec.operationTimeoutMs);
    return failovers < 1
      ? Math.max(1, Math.round(failovers * this.#failoverMs))
      : this.of(failovers);
  }

  /** A sweep explores only after its first run has waited for a failover. */
  plan(failoverMs: number | undefined, isExploring: boolean): void {
    this.hasWaited ||= isExploring;
    this.#plannedMs = failoverMs;
    this.ownMs = undefined;
    scaleRecovery(this.#run, failoverMs ?? 0);
  }

  /**
   * Without a leader, writes may stop until the lost minority is evicted. That time replaces
   * `failoverWithin`, which is an upper bound. A short wait does not show when the nodes notice a loss.
   */
  noteStall(tookMs: number): void {
    // A gateway may send every client to the lost node, so the wait would measure their timeout.
    if (this.#live.topology.map.gateways.length > 0) return;
    if (this.#declaredMs !== undefined && tookMs >= USUAL_FAILOVER_MS) this.noteFailover(tookMs);
  }

  noteFailover(tookMs: number): void {
    this.ownMs ??= Math.ceil(tookMs);
    this.measuredMs ??= this.ownMs;
    scaleRecovery(this.#run, this.measuredMs);
  }
}
