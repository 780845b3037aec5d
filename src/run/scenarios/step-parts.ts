// The parts of a run that the steps of one scenario use.

import type { FaultController } from '../../faults/controller.ts';
import type { LiveRun } from '../live/live-run.ts';
import type { PreparedRun } from '../stages/prepare.ts';
import type { Cast } from './cast.ts';
import type { FailoverTiming } from './failover-timing.ts';
import type { Race } from './race/race.ts';
import type { ScenarioFaults } from './scenario-faults.ts';
import type { Scope } from './scope.ts';
import type { SnapshotWatch } from './snapshot-watch.ts';
import type { Transfers } from './transfers.ts';
import type { Waits } from './waits.ts';

export interface StepParts {
  readonly run: PreparedRun;
  readonly live: LiveRun;
  /** That of the scenario. */
  readonly name: string;
  readonly scope: Scope;
  readonly snapshots: SnapshotWatch;
  readonly cast: Cast;
  readonly faults: ScenarioFaults;
  readonly waits: Waits;
  readonly timing: FailoverTiming;
  readonly controller: FaultController;
  readonly transfers: Transfers;
  readonly race?: Race | undefined;
  /** See `ScenarioParams.churnMs`. */
  readonly churnMs?: number | undefined;
}
