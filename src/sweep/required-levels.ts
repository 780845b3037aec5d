// The levels that a sweep must complete to be `valid`.

import { type PointSelection, type SweepLevel, sweepLevels } from '../run/points/types.ts';

/** Such a sweep runs each scenario once, and learns no events. Every other sweep includes `core`. */
export function isScenarioLevel({ levels }: PointSelection): boolean {
  return levels?.length === 1 && levels[0] === 'scenarios';
}

export function requiredLevels({ levels, points, only }: PointSelection): readonly SweepLevel[] {
  if (isScenarioLevel({ levels })) return ['scenarios'];
  if (levels === undefined) {
    if (only) return sweepLevels;
    const hasSteps = points?.some((kind) => kind !== 'events');
    return hasSteps ? sweepLevels.filter((level) => level !== 'more-events') : ['core'];
  }
  const named = ['core', ...levels, ...(points ?? [])];
  return sweepLevels.filter((level) => named.includes(level));
}
