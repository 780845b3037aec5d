// The source of a run's faults at points: a sweep's table, or a written plan.

import type { PointEffect, PointFault, PointKind } from '../../faults/vocabulary/point.ts';
import type { SeenPoint } from '../../results/explored.ts';
import type { PlannedFault } from '../../runtime/faults.ts';

export type Target = PointFault & Omit<SeenPoint, 'effects'>;

export interface Targets {
  /**
   * Records that the system is at a point, and returns the faults that may be injected there now.
   * `cause` is the latest fault of the trial in progress.
   */
  see(seen: SeenPoint): readonly PointEffect[];
  /** Records the injection of a fault that `see` has just returned. */
  take(fault: Target): PlannedFault;
  /** The faults that are left, in the order in which to try them. */
  wanted(kind: PointKind): readonly Target[];
  /** Announces the fault that the next trial aims at, so that its cause is injected again. */
  aim(target: Target | null): void;
  /** Records that its point could not be reached. */
  giveUp(target: Target): void;
}
