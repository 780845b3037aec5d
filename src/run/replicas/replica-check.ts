// The comparison of a cluster's members, as the stages of a run use it.

import type { CheckResult } from '../../../checkers/checker.ts';

export interface ReplicaCheck {
  /** Null if no copies were compared, and there is no violation. */
  readonly result: CheckResult | null;
  /** Call it while the load runs. */
  afterScenario(): Promise<void>;
  /** Call it after the final reads. */
  atEnd(): Promise<void>;
}
