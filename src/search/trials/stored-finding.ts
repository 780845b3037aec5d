// A stored finding, with everything that is needed to repeat it.

import type { Registry } from '../../registry/registry.ts';
import type { Confirmation } from '../../results/confirmation.ts';
import type { RunResults } from '../../results/run.ts';
import type { StoredRun } from '../../run/stored/stored-run.ts';
import type { RunSpec } from '../../run/types.ts';
import type { Finding } from '../../verdict/outcome.ts';

export interface StoredFinding {
  /** Its results have diagnoses even if the stored ones have none. */
  readonly run: StoredRun & { readonly results: RunResults };
  readonly registry: Registry;
  /** Repeats the run. Except in simulation, where the seed decides, it has the stored plan. */
  readonly spec: RunSpec;
  readonly finding: Finding;
  /** The ids of the other findings of the run or sweep. */
  readonly otherIds: readonly string[];
  /** Set if a sweep was named, and lists the finding with this run. */
  readonly violation?: Confirmation;
}
