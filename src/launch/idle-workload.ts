// The workload of a run that only starts its system.

import { usesFootprints } from '../../checkers/footprints/reading.ts';
import { recovery } from '../../workloads/recovery.ts';
import type { Chosen } from '../spec/choose-parts.ts';

/** Footprints are replaced, because they refuse a run without faults at calls. */
export function idleWorkload({
  system,
  workload,
}: Pick<Chosen, 'system' | 'workload'>): Chosen['workload'] {
  return usesFootprints(system, workload) ? recovery : workload;
}
