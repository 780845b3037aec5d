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

/** A lucky election must not make the later faults too short for any other. */
const FAILOVER_MS_MIN = 1_000;

export class FailoverTiming {
  /** False if the nodes take turns in place of roles. */
  readonly hasLeader: boolean;
  /** The first failover of this run. */
  measuredMs: number | undefined;
  readonly #run: PreparedRun;
  readonly #live: LiveRun;
  #plannedMs: number | undefined;
  #isExploring = false;
  #hasWaitedInVain = false;

  constructor(run: PreparedRun, live: LiveRun, hasLeader: boolean) {
    this.#run = run;
    this.#live = live;
    this.hasLeader = hasLeader;
  }

  get failsOver(): boolean {
    const { spec, dependencies } = this.#run;
    const isAutomatic = dependencies.system.recovery?.automaticFailover !== false;
    return this.hasLeader && isAutomatic && spec.nodes >= NODES_MIN;
  }

  /**
   * Whether the next failover gets the whole limit. The first one of a user's cluster does, and so
   * does each one if the system declares that a majority suffices.
   */
  get awaitsFailover(): boolean {
    const { spec, dependencies } = this.#run;
    if (!this.failsOver) return false;
    if (coreOf(dependencies.system, spec) === 'majority') return true;
    const isFirst = (this.#plannedMs ?? this.measuredMs) === undefined;
    if (!isFirst || dependencies.system.recovery === undefined) return false;
    return mustFailOver(this.#run, this.#live) || !(this.#hasWaitedInVain || this.#isExploring);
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
