// Whether a cluster has to fail over in its scenarios, and how long that takes.

import { USUAL_FAILOVER_MS } from '../../faults/plan/rehearsal.ts';
import { runDefaults } from '../defaults.ts';
import { coreOf } from '../parts.ts';
import { NODES_MIN, scaleRecovery } from '../stages/failover.ts';
import type { PreparedRun } from '../stages/prepare.ts';

/** A lucky election must not make the later faults too short for any other. */
const FAILOVER_MS_MIN = 1_000;

export class FailoverTiming {
  /** False if the nodes take turns in place of roles. */
  readonly hasLeader: boolean;
  /** The first failover of this run. */
  measuredMs: number | undefined;
  readonly #run: PreparedRun;
  #plannedMs: number | undefined;

  constructor(run: PreparedRun, hasLeader: boolean) {
    this.#run = run;
    this.hasLeader = hasLeader;
  }

  get failsOver(): boolean {
    const { spec, dependencies } = this.#run;
    const isAutomatic = dependencies.system.recovery?.automaticFailover !== false;
    return this.hasLeader && isAutomatic && spec.nodes >= NODES_MIN;
  }

  /** A user's cluster must fail over once. It must do so always if it declares that a majority suffices. */
  get requiresFailover(): boolean {
    const {
      spec,
      dependencies: { system },
    } = this.#run;
    const isFirst = (this.#plannedMs ?? this.measuredMs) === undefined;
    const isOwed =
      coreOf(system, spec) === 'majority' || (isFirst && system.recovery !== undefined);
    return this.failsOver && isOwed;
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

  plan(failoverMs: number | undefined): void {
    this.#plannedMs = failoverMs;
    scaleRecovery(this.#run, failoverMs ?? 0);
  }

  noteFailover(tookMs: number): void {
    this.measuredMs ??= Math.ceil(tookMs);
    scaleRecovery(this.#run, this.measuredMs);
  }
}
