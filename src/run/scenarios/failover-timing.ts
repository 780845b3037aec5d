// Whether a cluster has to fail over in its scenarios, and how long that takes.

import { formatDuration } from '../../base/duration.ts';
import { USUAL_FAILOVER_MS } from '../../faults/plan/rehearsal.ts';
import { runDefaults } from '../defaults.ts';
import { mustFailOver, PROMISED_REMEDY, UNPROMISED_REMEDY } from '../failover-promise.ts';
import type { LiveRun } from '../live-run.ts';
import { coreOf } from '../parts.ts';
import { NODES_MIN, scaleRecovery } from '../stages/failover.ts';
import type { PreparedRun } from '../stages/prepare.ts';
import type { Doubt } from '../types.ts';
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
  readonly #run: PreparedRun;
  readonly #live: LiveRun;
  readonly #scope: Scope;
  #plannedMs: number | undefined;
  #isExploring = false;
  #hasWaitedInVain = false;

  constructor(run: PreparedRun, live: LiveRun, scope: Scope) {
    this.#run = run;
    this.#live = live;
    this.#scope = scope;
  }

  get failsOver(): boolean {
    const { spec, dependencies } = this.#run;
    const isAutomatic = dependencies.system.recovery?.automaticFailover !== false;
    const { hasLeader, lacksReplica } = this.#scope;
    return hasLeader && !lacksReplica && isAutomatic && spec.nodes >= NODES_MIN;
  }

  /**
   * Whether the next failover gets the whole limit. The first one of a user's cluster does, and so
   * does each one if the system declares that a majority suffices. A shard may need more than that.
   */
  get awaitsFailover(): boolean {
    const { spec, dependencies } = this.#run;
    if (!this.failsOver) return false;
    if (coreOf(dependencies.system, spec) === 'majority' && !this.#scope.isShard) return true;
    if (this.hasFailedOver || dependencies.system.recovery === undefined) return false;
    return mustFailOver(this.#run, this.#live) || !(this.#hasWaitedInVain || this.#isExploring);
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
    return Math.max(this.of(USUAL_FAILOVERS), isLikely ? RESTART_MS : 0);
  }

  /** How long a node gets to start and rejoin. */
  get restartMs(): number {
    return Math.max(this.of(USUAL_FAILOVERS), RESTART_MS);
  }

  /** Call it if the whole limit has passed. Returns a reason for `unknown`, or adds a warning. */
  reportMissingFailover(): Doubt | null {
    const code = 'no-failover';
    const text = `no new leader served a write within ${formatDuration(this.withinMs)}, although a majority was connected`;
    if (mustFailOver(this.#run, this.#live)) return { code, text: `${text}; ${PROMISED_REMEDY}` };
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
    const oneMs = this.#plannedMs ?? this.measuredMs ?? this.#declaredMs ?? USUAL_FAILOVER_MS;
    return Math.round(failovers * Math.max(FAILOVER_MS_MIN, oneMs));
  }

  /** A sweep explores only after its first run has waited for a failover. */
  plan(failoverMs: number | undefined, isExploring: boolean): void {
    this.#isExploring = isExploring;
    this.#plannedMs = failoverMs;
    scaleRecovery(this.#run, failoverMs ?? 0);
  }

  noteFailover(tookMs: number): void {
    this.measuredMs ??= Math.ceil(tookMs);
    scaleRecovery(this.#run, this.measuredMs);
  }
}
