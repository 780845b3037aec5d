// The limits that qualify a sweep's verdict, worded for reports, campaigns and the library.

import { splitEvent } from '../faults/vocabulary/scenario.ts';
import { unreadIn } from '../software/pods.ts';
import type { CoverageLimit } from '../verdict/limits.ts';
import { footprintLimits } from '../verdict/untested/footprints.ts';
import { uncoveredLevels } from '../verdict/untested/levels.ts';
import { opaqueLinks, unreachedPoints } from '../verdict/untested/points.ts';
import {
  acceptedChanges,
  unreadDeployment,
  varyingDeployment,
} from '../verdict/untested/software.ts';
import { sortWarnings } from '../verdict/weight.ts';
import { isWholeScenario } from './events/scenario-points.ts';
import type { SweepResults, SweptPoint } from './types.ts';

export function coverageLimits(results: SweepResults): readonly CoverageLimit[] {
  const unreached = results.points.filter(({ trials }) =>
    Object.values(trials).includes('not-reached'),
  );
  return sortWarnings([
    ...acceptedChanges(results.resume?.software?.accepted ?? []),
    ...varyingDeployment(results.resume?.software?.pods?.varying ?? []),
    ...unreadDeployment(unreadIn(results.resume?.software?.pods)),
    ...uncoveredLevels(results),
    ...opaqueLinks(results.opaqueLinks ?? []),
    ...footprintLimits(results.footprints),
    ...unreachedPoints({
      faults: results.counts['not-reached'],
      scenarios: unreached.filter(({ point }) => isWholeScenario(point)).length,
      moments: unreached.flatMap(gatedMoment),
    }),
    ...(results.warnings ?? []),
  ]);
}

function gatedMoment({ point, levels = {} }: SweptPoint): string | [] {
  if (point.phase !== 'event' || !Object.values(levels).includes('scenarios')) return [];
  return splitEvent(point.event ?? '')[1];
}

/** The notes that do not repeat one of the limits. */
export function otherNotes({ notes, warnings = [] }: SweepResults): readonly string[] {
  return notes.filter((note) => !warnings.some(({ text }) => text === note));
}
