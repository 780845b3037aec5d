// The system's own operations that a race can run.

import type { System } from './system.ts';

/**
 * The maintenance commands for a workload, and the one-shot custom nemeses among the requested ones
 * (default: the system's). Another custom nemesis may exceed what the system tolerates.
 */
export function raceOperations(
  {
    maintenance = [],
    faults = [],
    usualNemeses,
  }: Pick<System, 'maintenance' | 'faults' | 'usualNemeses'>,
  workload: string,
  requestedNemeses: readonly string[] | undefined,
): readonly string[] {
  const nemeses = requestedNemeses ?? usualNemeses ?? [];
  const operations = [
    ...maintenance.filter(({ workloads }) => workloads?.includes(workload) ?? true),
    ...faults.filter(({ name, heal }) => heal === undefined && nemeses.includes(name)),
  ];
  return [...new Set(operations.map(({ name }) => name))];
}

/** The operations that a written plan may name. */
export function declaredOperations({
  maintenance = [],
  faults = [],
}: Pick<System, 'maintenance' | 'faults'>): readonly string[] {
  const oneShot = faults.filter(({ heal }) => heal === undefined);
  return [...new Set([...maintenance, ...oneShot].map(({ name }) => name))];
}
