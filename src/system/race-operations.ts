// The system's own operations that a race can run.

import type { System } from './system.ts';

/**
 * The maintenance commands for a workload, and the one-shot custom nemeses among the requested ones
 * (default: the system's). Another custom nemesis may exceed what the system tolerates.
 */
export function raceOperations(
  system: Pick<System, 'maintenance' | 'faults' | 'usualNemeses'>,
  workload: string,
  requestedNemeses: readonly string[] | undefined,
): readonly string[] {
  const { maintenance = [], usualNemeses = [] } = system;
  const operations = [
    ...maintenance.filter(({ workloads }) => workloads?.includes(workload) ?? true),
    ...oneShotNemeses(system, requestedNemeses ?? usualNemeses),
  ];
  return [...new Set(operations.map(({ name }) => name))];
}

/** The operations that a written plan may name. */
export function declaredOperations(
  system: Pick<System, 'maintenance' | 'faults'>,
): readonly string[] {
  const operations = [...(system.maintenance ?? []), ...oneShotNemeses(system)];
  return [...new Set(operations.map(({ name }) => name))];
}

/** The custom nemeses without `heal`: all of them, or those in `selected`. */
export function oneShotNemeses(
  { faults = [] }: Pick<System, 'faults'>,
  selected?: readonly string[],
): NonNullable<System['faults']> {
  return faults.filter(
    ({ name, heal }) => heal === undefined && (selected?.includes(name) ?? true),
  );
}
