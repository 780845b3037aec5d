// Instantiates a workload in order to check a recorded history.

import type { Workload, WorkloadRun } from '../../workloads/workload.ts';
import { createRandom } from '../base/random.ts';
import type { RunSpec } from '../run/types.ts';

/** Only the checkers of it are used, and what they require; nothing is generated. */
export function createWork(
  workload: Workload,
  spec: Pick<
    RunSpec,
    'seed' | 'concurrency' | 'keys' | 'operationsPerKeyMax' | 'settings' | 'options'
  >,
): WorkloadRun {
  const { seed, concurrency, keys, operationsPerKeyMax, settings } = spec;
  return workload.create({
    random: createRandom(seed),
    concurrency,
    keys,
    operationsPerKeyMax,
    systemOptions: spec.options,
    ...(settings === undefined ? {} : { settings }),
  });
}
