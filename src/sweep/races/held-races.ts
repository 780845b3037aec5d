// Turns the surveys into races that hold a node at a file operation, or delay its functions.

import type { RareFunction } from '../../faults/vocabulary/race.ts';
import { isInShard, pointId } from '../../run/points/selection.ts';
import type { PointSelection, SeenPoint } from '../../run/points/types.ts';
import { groupsOf, holdMsFor } from './function-groups.ts';
import { racePoint, type Survey } from './race-points.ts';

/** For one transition. Installing a snapshot takes about this many different file operations. */
const FILES_MAX = 6;

export interface HoldSettings extends Pick<PointSelection, 'shard'> {
  readonly operations: readonly string[];
  readonly hasLeader: boolean;
}

export interface HeldRaces {
  /** The surveys take turns, so that a sweep that runs out of time has tried some races of each. */
  readonly points: readonly SeenPoint[];
  /** How many functions and file operations exceed the bounds. */
  readonly omitted: number;
}

/** Each function and file operation belongs to the first survey that shows it. */
export function heldRaces(surveys: readonly Survey[], settings: HoldSettings): HeldRaces {
  const { shard, hasLeader } = settings;
  const known = new Set<string>();
  const isNew = (name: string): boolean => !known.has(name) && known.add(name).has(name);
  let omitted = 0;
  const queues = surveys.flatMap((survey) => {
    const { scenario, operation: own } = survey;
    const files = own === undefined ? (survey.files ?? []).filter(isNew) : [];
    // Each shard learns slightly different groups, so the shards divide the functions instead.
    const rare = (survey.rare ?? []).filter(
      ({ name }) => isInShard(pointId(name), shard) && (own ? !known.has(name) : isNew(name)),
    );
    const groups = groupsOf(rare);
    omitted += rare.length - groups.flat().length;
    if (settings.operations.length > 0) omitted += Math.max(0, files.length - FILES_MAX);
    const atFiles = renamesFirst(files)
      .slice(0, FILES_MAX)
      .flatMap((holdAt) =>
        settings.operations.map((operation) =>
          racePoint(scenario, { operation, holdAt }, hasLeader),
        ),
      );
    return [atFiles, delays(survey, groups, settings)];
  });
  const ranked = queues.flatMap((queue) => queue.map((point, rank) => ({ point, rank })));
  return { points: ranked.sort((a, b) => a.rank - b.rank).map(({ point }) => point), omitted };
}

/** A rename usually publishes the new state. */
function renamesFirst(files: readonly string[]): readonly string[] {
  return [...new Set([...files.filter((event) => event.startsWith('file rename ')), ...files])];
}

/** The functions of an operation run only with that operation. */
function delays(
  { scenario, operation: own }: Survey,
  groups: readonly (readonly RareFunction[])[],
  { operations, hasLeader }: HoldSettings,
): readonly SeenPoint[] {
  return (own === undefined ? [undefined, ...operations] : [own]).flatMap((operation) =>
    groups.map((group) => {
      const race = {
        ...(operation !== undefined && { operation }),
        functions: group.map(({ name }) => name),
        delayMs: holdMsFor(group),
      };
      return { ...racePoint(scenario, race, hasLeader), isUnsharded: true };
    }),
  );
}
