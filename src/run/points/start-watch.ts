// Limits how long a cluster may take to come up after a fault in its first start.

import { pointOf } from '../../../nemeses/index.ts';
import type { Clock, ClockTimer } from '../../base/clock.ts';
import type { NodeExit } from '../../runtime/types.ts';
import type { System } from '../../system/system.ts';
import { runDefaults } from '../defaults.ts';
import { crashObstacle } from '../recovery/crash-obstacle.ts';
import type { Obstacle } from '../recovery/service.ts';
import type { RunSpec } from '../types.ts';

/** One start gets faults for this long, which keeps it within the runtime's own limits. */
const FAULTS_NS = 45e9;

/** `startMs` is the time of a start without faults. Other clusters may slow this one down. */
export function startLimitMs(startMs: number): number {
  return Math.max(runDefaults.recoverWithinMs, 3 * Math.ceil(startMs));
}

export class StartWatch {
  readonly limitMs: number;
  /** A sweep sets `startWithinMs` after it has seen the system start and serve without faults. */
  readonly mustServe: boolean;
  #firstFaultAt = Number.POSITIVE_INFINITY;
  readonly #overdue = new AbortController();
  /** Since the latest fault. */
  #exits: NodeExit[] = [];
  #timer: ClockTimer | null = null;

  constructor({ exploration, plan }: RunSpec, { recovery }: System) {
    const limits = (plan ?? []).flatMap((fault) => pointOf(fault)?.startWithinMs ?? []);
    const isGuaranteed = recovery?.isApplication === true || recovery?.withinMs !== undefined;
    this.mustServe = isGuaranteed && limits.length > 0;
    this.limitMs = Math.max(
      recovery?.withinMs ?? 0,
      recovery?.startWithinMs ?? 0,
      startLimitMs(exploration?.learned?.startMs ?? 0),
      ...limits,
    );
  }

  /** Aborted at the limit. */
  get signal(): AbortSignal {
    return this.#overdue.signal;
  }

  allowsFault(clock: Clock): boolean {
    return clock.now() - this.#firstFaultAt < FAULTS_NS;
  }

  noteFault(clock: Clock): void {
    this.#firstFaultAt = Math.min(this.#firstFaultAt, clock.now());
    this.stop();
    this.#exits = [];
    this.#timer = clock.setTimer(this.limitMs, () => this.#overdue.abort());
  }

  /** Returns how often this service has exited since the latest fault. */
  noteExit(exit: NodeExit): number {
    this.#exits.push(exit);
    return this.#exitsOf(exit);
  }

  #exitsOf({ node }: NodeExit): number {
    return this.#exits.filter((each) => each.node === node).length;
  }

  stop(): void {
    this.#timer?.cancel();
  }

  /** Set if a service keeps exiting. */
  get looping(): Obstacle | undefined {
    return this.#exits
      .map((exit) => crashObstacle(exit, this.#exitsOf(exit), true))
      .findLast(({ isCertain }) => isCertain);
  }

  /** Why the cluster did not come up. */
  get obstacle(): Obstacle {
    const text = 'it did not become ready';
    return this.looping ?? { kind: 'not-recovered', text, isCertain: this.mustServe, ops: [] };
  }
}
