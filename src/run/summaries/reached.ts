// What a run came near, for whoever counts over many runs what was never reached.

import type { Reached } from '../../results/run.ts';
import type { PlannedFault } from '../../runtime/faults.ts';
import type { Cluster } from '../../runtime/types.ts';
import type { Moment } from '../../system/system.ts';
import type { RunDependencies } from '../dependencies.ts';

/**
 * Whether each moment has come, whether or not a fault lay in wait for it. One that the runtime
 * cannot see is left out. Waiting ends with the first time that it comes, so that the run is told
 * of nothing from then on.
 */
export function noteMoments(
  cluster: Cluster,
  moments: readonly Moment[],
  signal: AbortSignal,
): Readonly<Record<string, boolean>> {
  const come: Record<string, boolean> = {};
  for (const { name, event } of moments) {
    const coming = cluster.observation?.next(event, signal) ?? null;
    if (coming === null) continue;
    come[name] = false;
    void coming.then((node) => {
      come[name] = node !== null;
    });
  }
  return come;
}

export function reachedBy(
  { system, workload }: Pick<RunDependencies, 'system' | 'workload'>,
  plan: readonly Pick<PlannedFault, 'kind'>[],
  moments: Reached['moments'],
  invariants: Reached['invariants'],
): Reached {
  const planned: Record<string, number> = {};
  for (const { kind } of plan) planned[kind] = (planned[kind] ?? 0) + 1;
  const { name } = workload;
  const served = [...new Set([...system.workloads, name])];
  const workloads = Object.fromEntries(served.map((each) => [each, each === name]));
  return { planned, moments, invariants, roles: system.roles, workloads };
}
