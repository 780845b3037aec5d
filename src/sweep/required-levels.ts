// The levels that a sweep must complete to be `valid`.

import { type PointSelection, type SweepLevel, sweepLevels } from '../run/points/types.ts';

export function requiredLevels({ levels, points, only }: PointSelection): readonly SweepLevel[] {
  if (levels === undefined) {
    if (only) return sweepLevels;
    const hasSteps = points?.some((kind) => kind !== 'events');
    return hasSteps ? sweepLevels.filter((level) => level !== 'more-events') : ['core'];
  }
  const named = ['core', ...levels, ...(points ?? [])];
  return sweepLevels.filter((level) => named.includes(level));
}
