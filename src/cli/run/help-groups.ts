// The headings of `ordeal run --help --all`, and the order of its options.

import type { OptionRow, OptionTable } from '../command.ts';

/** In the order of the help. */
export const helpGroups = {
  COMMON: 'Common',
  CLUSTER: 'System',
  LOAD: 'Load',
  FAULTS: 'Faults',
  CHECKS: 'Checks',
  SIMULATION: 'Simulation',
  OUTPUT: 'Output',
  MAELSTROM: 'Maelstrom programs',
  COMPATIBILITY: 'Kept for compatibility',
} as const;

/** Sorts options by heading. Other commands share the rows, so only this copy has `Common`. */
export function withCommonFirst<T extends OptionTable>(
  options: T,
  common: readonly (keyof T & string)[],
): T {
  const headings: readonly (string | undefined)[] = Object.values(helpGroups);
  const rank = ({ group }: OptionRow): number => headings.indexOf(group);
  const others = Object.entries(options)
    .filter(([key]) => !common.includes(key))
    .sort(([, a], [, b]) => rank(a) - rank(b));
  const first = common.map((key) => [key, { ...options[key], group: helpGroups.COMMON }]);
  return Object.fromEntries([...first, ...others]);
}
