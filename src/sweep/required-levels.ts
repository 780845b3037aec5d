// The levels that a sweep must complete to be `valid`.

import {
  ordinaryLevels,
  type PointSelection,
  type Scope,
  type SweepLevel,
  sweepLevels,
} from '../run/points/types.ts';
import type { SweepResults } from './types.ts';

/** Such a sweep runs each scenario once, and learns no events. */
export function isScenarioLevel({ levels = [] }: PointSelection): boolean {
  return levels.includes('scenarios') && !includesCore({ levels });
}

export function includesCore({ levels }: PointSelection): boolean {
  return levels?.some((level) => level !== 'scenarios' && level !== 'races') ?? true;
}

export function requiredLevels(
  { levels, points, only }: PointSelection,
  { isApplication }: Pick<Scope, 'isApplication'> = { isApplication: false },
): readonly SweepLevel[] {
  if (levels === undefined) {
    if (only) return ordinaryLevels;
    // An application's `core` consists of calls, so this only leaves the files out of a default sweep.
    if (isApplication && points?.every((kind) => kind === 'calls')) return ['core'];
    const hasSteps = points?.some((kind) => kind !== 'events');
    return hasSteps ? ordinaryLevels.filter((level) => level !== 'more-events') : ['core'];
  }
  const named: readonly string[] = includesCore({ levels })
    ? ['core', ...levels, ...(points ?? [])]
    : levels;
  return sweepLevels.filter((level) => named.includes(level));
}

/** A resumed sweep can add levels, but not drop one that it requires. */
export function resumedLevels(
  { selection, levels = [] }: Pick<SweepResults, 'selection' | 'levels'>,
  added: PointSelection['levels'],
  isApplication: boolean,
): PointSelection['levels'] {
  const current = requiredLevels(selection, { isApplication });
  // Before version 0.6, `--points calls` required all levels of an application.
  const requiredMore =
    isApplication && levels.some(({ level, isRequired }) => isRequired && !current.includes(level));
  if (added === undefined && !requiredMore) return selection.levels;
  return [...new Set([...(requiredMore ? requiredLevels(selection) : current), ...(added ?? [])])];
}
