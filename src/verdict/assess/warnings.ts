// Decides how far a warning applies within a sweep.

import type { SweepWarning } from '../limits.ts';

/**
 * - `run`: it concerns the faults of one run, which has only a few of the sweep's.
 * - `workload`: it counts only if the runs of the whole workload agree on it.
 * - `attempt`: `--resume` tries the same faults again.
 * - `sweep`: one occurrence limits the whole sweep.
 */
type Scope = 'run' | 'workload' | 'attempt' | 'sweep';

const scopes: Readonly<Partial<Record<SweepWarning['code'], Scope>>> = {
  'faults-omitted': 'run',
  'topology-unknown': 'run',
  'full-restart-untested': 'run',
  'moment-untested': 'run',
  'nemesis-untested': 'run',
  'service-untested': 'run',
  'no-message-cut': 'run',
  'action-untested': 'workload',
  'rule-untested': 'workload',
  'check-warning': 'workload',
  'regression-skipped': 'attempt',
  'regression-ambiguous': 'attempt',
  'scenario-not-reached': 'attempt',
  'race-not-reached': 'attempt',
  'repeats-finding': 'attempt',
  'scenario-skipped': 'attempt',
  'only-unmatched': 'attempt',
};

export function scopeInSweep(code: SweepWarning['code']): Scope {
  return scopes[code] ?? 'sweep';
}
