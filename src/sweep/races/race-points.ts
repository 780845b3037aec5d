// The points of the level `races`. Surveys run first, and find the files and functions for the others.

import type { EventPoint, Point } from '../../faults/vocabulary/point.ts';
import type { RaceParams, RaceRecord } from '../../faults/vocabulary/race.ts';
import type { SeenPoint } from '../../results/explored.ts';
import { pointId } from '../../run/points/selection.ts';

/** A transition that ran without holds. */
export interface Survey extends Pick<RaceRecord, 'rare' | 'files'> {
  readonly scenario: string;
  readonly operation?: string;
}

export function raceOf(point: Point): RaceParams | undefined {
  return point.kind === 'events' ? point.race : undefined;
}

export function hasHolds({ functions, holdAt }: RaceParams = {}): boolean {
  return (functions ?? holdAt) !== undefined;
}

/** Whether it does more than the transition alone. */
export function isRace(race: RaceParams | undefined): boolean {
  return hasHolds(race) || race?.operation !== undefined;
}

/** "defragment in race-in-catch-up". */
export function raceSubject({ scenario, race }: EventPoint): string {
  return `${race?.operation ?? 'some races'} in ${scenario}`;
}

export function racePoint(
  scenario: string,
  race: RaceParams,
  hasLeader: boolean,
): SeenPoint & { readonly point: EventPoint } {
  const id = pointId('events', scenario, race.operation, race.holdAt, race.functions, race.repeat);
  const roles = hasLeader ? {} : { hasNoRoles: true as const };
  return {
    point: { kind: 'events', id, phase: 'race', scenario, race, ...roles },
    effects: ['race'],
  };
}
