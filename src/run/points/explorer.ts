// The interface of the code that finds and fails one kind of point.

import type { Op } from '../../history/types.ts';
import type { Learned } from '../../results/explored.ts';
import type { PointGate } from '../../runtime/abilities/points.ts';
import type { NodeExit } from '../../runtime/types.ts';
import type { Stepper } from './stepper.ts';
import type { SymptomWatch } from './symptom-watch.ts';

export interface Driving {
  readonly stepper: Stepper;
  readonly symptoms: SymptomWatch;
  /** Gives the sweep the results so far. */
  readonly announce?: () => void;
}

/** It is created with the run's `PointSession`, before the cluster starts. */
export interface Explorer {
  /** Reports each point with `session.see`, and injects one of the faults that this returns. */
  readonly gate: Pick<PointGate<NodeExit>, 'call' | 'file' | 'fileServices'>;
  /** Takes each event of the history. */
  op?(op: Op): void;
  /** Drives the system without faults, until no new point is to be expected. */
  discover(driving: Driving): Promise<void>;
  /**
   * Drives the system to each of `session.targets.wanted`, or gives it up. After each trial, also
   * one from the first start, it awaits the recovery and calls `symptoms.endTrial`. It returns
   * once `stepper.isOver`, and may return earlier to get a fresh cluster.
   */
  explore(driving: Driving): Promise<void>;
  /** Called after the final observations. */
  end?(): void;
  learned?(): Partial<Learned>;
}
