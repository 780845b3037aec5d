// The levels that a sweep must complete to be `valid`.

import { type PointSelection, type SweepLevel, sweepLevels } from '../run/points/types.ts';

export function requiredLevels({ levels, points, only }: PointSelection): readonly SweepLevel[] {
  if (levels === undefined) return points || only ? sweepLevels : ['core'];
  const named = ['core', ...levels, ...(points ?? [])];
  return sweepLevels.filter((level) => named.includes(level));
}
