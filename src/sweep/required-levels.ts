// The levels that a sweep must complete to be `valid`.

import {
  ordinaryLevels,
  type PointSelection,
  type SweepLevel,
  sweepLevels,
} from '../run/points/types.ts';

/** Such a sweep runs each scenario once, and learns no events. */
export function isScenarioLevel({ levels = [] }: PointSelection): boolean {
  return levels.includes('scenarios') && !includesCore({ levels });
}

export function includesCore({ levels }: PointSelection): boolean {
  return levels?.some((level) => level !== 'scenarios' && level !== 'races') ?? true;
}

export function requiredLevels({ levels, points, only }: PointSelection): readonly SweepLevel[] {
  if (levels === undefined) {
    if (only) return ordinaryLevels;
    const hasSteps = points?.some((kind) => kind !== 'events');
    return hasSteps ? ordinaryLevels.filter((level) => level !== 'more-events') : ['core'];
  }
  const named: readonly string[] = includesCore({ levels })
    ? ['core', ...levels, ...(points ?? [])]
    : levels;
  return sweepLevels.filter((level) => named.includes(level));
}
