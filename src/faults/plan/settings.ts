// The fields of a `RunSpec` that determine its fault plan.

import type { FaultPlan } from '../../runtime/faults.ts';
import type { RuntimeName } from '../../runtime/types.ts';

export interface PlanSettings {
  readonly runtime: RuntimeName;
  readonly nodes: number;
  /** Operations per second over all clients; null for as fast as they can. */
  readonly rate: number | null;
  /** Length of the main phase. */
  readonly timeLimitMs: number;
  /**
   * Set if the user gave no time limit. The plan is generated for this length, and then scaled to the
   * cluster's failover. The stored spec has the resulting `timeLimitMs`.
   */
  readonly baseTimeLimitMs?: number;
  /** With `baseTimeLimitMs`: the main phase lasts until each default fault has had a turn. */
  readonly coversFaults?: true;
  readonly seed: number;
  /** The finding that supplied the defaults; absent if there was none. */
  readonly finding?: string;
  /** A plan to carry out instead of the one the nemeses would draw. */
  readonly plan: FaultPlan | null;
}
