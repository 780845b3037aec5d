// Whether a cluster has to fail over in its scenarios, and how long that takes.

import { sleep } from '../../base/clock.ts';
import { formatDuration } from '../../base/duration.ts';
import { USUAL_FAILOVER_MS } from '../../faults/plan/rehearsal.ts';
import type { NodeId } from '../../node/types.ts';
import type { Doubt } from '../../results/run.ts';
import { runDefaults } from '../defaults.ts';
import {
  declaresFailover,
  mustFailOver,
  PROMISED_REMEDY,
  soleVoterRemedy,
  UNPROMISED_REMEDY,
} from '../failover-promise.ts';
import type { LiveRun } from '../live-run.ts';
import { coreOf } from '../parts.ts';
import { scaleRecovery } from '../stages/failover.ts';
import type { PreparedRun } from '../stages/prepare.ts';
import { leaderServingAlone } from '../topology/rejoin.ts';
import { retirementMs } from '../topology/served-keys.ts';
import type { Scope } from './scope.ts';

/** A lucky election must not make the later faults too short for any other. */
const FAILOVER_MS_MIN = 1_000;
/** An election, a second one after a split vote, and time for the clients to find the winner. */
export const USUAL_FAILOVERS = 3;
/** Servers may first have to start and reconnect, which the measured failover does not include. */
const RESTART_MS = 12_000;
const LATER_REMEDY =
  'raise failoverWithin; if the cluster needs all its nodes after overlapping faults by design, set progress: all, or declare afterOutage';

/** What a scenario has done before it waits for a failover. */
export interface PastSteps {
  readonly hasHealed: boolean;
  readonly hasLostQuorum: boolean;
  readonly mayPreventFailover: boolean;
}

export class FailoverTiming {
  /** The first failover of this run. */
  measuredMs: number | undefined;
  readonly #run: PreparedRun;
  readonly #live: LiveRun;
  readonly #scope: Scope;
  #plannedMs: number | undefined;
  #isExploring = false;
  #hasWaitedInVain = false;
  #awaitsReadiness = true;

  constructor(run: PreparedRun, live: LiveRun, scope: Scope) {
    this.#run = run;
    this.#live = live;
    this.#scope = scope;
  }

  get failsOver(): boolean {
    const { hasLeader, canFailOver, group } = this.#scope;
    const isAutomatic =
      group.automaticFailover ?? this.#run.dependencies.system.recovery?.automaticFailover;
    return hasLeader && canFailOver && isAutomatic !== false;
  }

  /**
   * Whether a failover with a connected quorum gets the whole limit. The first one of a user's cluster
   * does, and so does each one that the config promises.
   */
  awaitsFailover(past: PastSteps): boolean {
    const { dependencies } = this.#run;
    if (!this.failsOver) return false;
    // The config says that an operator has to restore a lost quorum.
    if (past.hasLostQuorum && dependencies.system.afterOutage !== undefined) return false;
    if (this.#promises(past)) return true;
    if (this.hasFailedOver || dependencies.system.recovery === undefined) return false;
    return mustFailOver(this.#run, this.#live) || !(this.#hasWaitedInVain || this.#isExploring);
  }

  /** The limit, and the time that the writes then need to show that every shard serves. */
  get provenWithinMs(): number {
    const { mayServeOnlyOthers } = this.#live.topology;
    return this.withinMs + (mayServeOnlyOthers ? retirementMs(this.#run.spec.rate ?? 0) : 0);
  }

  get isPromised(): boolean {
    return this.#scope.group.automaticFailover ?? declaresFailover(this.#run);
  }

  #promises({ hasHealed, mayPreventFailover }: PastSteps): boolean {
    const { system } = this.#run.dependencies;
    const { group, isMajorityEnough, knowsFollowers } = this.#scope;
    if (coreOf(system, this.#run.spec) === 'majority' && knowsFollowers && !group.isShard)
      return true;
    if (mayPreventFailover || !this.isPromised) return false;
    // A node that has just returned may not count yet.
    return hasHealed ? isMajorityEnough && system.progressCore !== 'all' : knowsFollowers;
  }

  /** The first leader, if it must be replaced, but has kept serving since its isolation. */
  soleVoter(isolatedAt: number): NodeId | null {
    const [run, live] = [this.#run, this.#live];
    if (live.recovery === null || !mustFailOver(run, live)) return null;
    return leaderServingAlone(run, live, isolatedAt, live.cluster.clock.now());
  }

  /** Without a leader, a promised failover means that the cluster serves without a minority. */
  get promisesQuorum(): boolean {
    return this.#scope.hasPeers && mustFailOver(this.#run, this.#live);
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
    if (isVisible || !recovery?.recoveredAt || !this.hasFailedOver) return 0;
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

  /** Call it if the whole limit has passed. Returns a reason for `unknown`, or adds a warning. */
  reportMissingFailover({ hasHealed }: PastSteps, soleVoter: NodeId | null): Doubt | null {
    const code = 'no-failover';
    const where = this.#live.topology.map.groups.length > 1 ? ` of ${this.#scope.group.name}` : '';
    const text = `no new leader${where} served a write within ${formatDuration(this.withinMs)}, although a majority was connected`;
    const remedy =
      soleVoter !== null
        ? soleVoterRemedy(soleVoter)
        : hasHealed && this.hasFailedOver
          ? LATER_REMEDY
          : PROMISED_REMEDY;
    if (mustFailOver(this.#run, this.#live)) return { code, text: `${text}; ${remedy}` };
    this.#hasWaitedInVain = true;
    this.#run.warnings.push({ code, text: `${text}; ${UNPROMISED_REMEDY}` });
    return null;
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
    this.#isExploring = isExploring;
    this.#plannedMs = failoverMs;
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
    this.measuredMs ??= Math.ceil(tookMs);
    scaleRecovery(this.#run, this.measuredMs);
  }
}
