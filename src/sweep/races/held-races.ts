// Turns the surveys into races that hold a node at a file operation, or delay its functions.

import type { RaceParams, RareFunction } from '../../faults/vocabulary/race.ts';
import type { SeenPoint } from '../../results/explored.ts';
import { isInShard, pointId } from '../../run/points/selection.ts';
import type { PointSelection } from '../../run/points/types.ts';
import { affordable, delayOf, HOLD_MS, phasesOf, samplesOf } from './function-groups.ts';
import { racePoint, type Survey } from './race-points.ts';

/** For one transition. Installing a snapshot takes up to three renames. */
const FILES_MAX = 3;

export interface HoldSettings extends Pick<PointSelection, 'shard'> {
  readonly operations: readonly string[];
  readonly hasLeader: boolean;
  /** The scenario that ends a race with a crash, if the nodes may be killed. */
  readonly crash?: string | undefined;
}

export interface HeldRaces {
  readonly points: readonly SeenPoint[];
  /** How many rare functions exceed the bounds. */
  readonly omitted: number;
}

interface QueuedRace extends RaceParams {
  /** Default: the scenario of its survey. */
  readonly scenario?: string | undefined;
}

interface Share extends Survey {
  readonly rare: readonly RareFunction[];
  /** The functions that no earlier transition has run. */
  readonly fresh: readonly RareFunction[];
}

export function heldRaces(surveys: readonly Survey[], settings: HoldSettings): HeldRaces {
  const shares = sharesOf(surveys, settings);
  // The queues advance together, so that a sweep that runs out of time has tried some races of each.
  const ranked = shares.flatMap((share) =>
    queuesOf(share, shares, settings).flatMap((queue) =>
      queue.map((race, index) => ({ share, race, rank: (index + 1) / (queue.length + 1) })),
    ),
  );
  const points = ranked
    .sort((a, b) => a.rank - b.rank)
    .map(({ share, race: { scenario = share.scenario, ...race } }) => ({
      ...racePoint(scenario, race, settings.hasLeader),
      // No other shard may have learned this race.
      isUnsharded: true as const,
    }));
  const omitted = new Set(shares.flatMap(({ rare }) => rare.map(({ name }) => name)));
  for (const { race } of ranked) for (const name of race.functions ?? []) omitted.delete(name);
  return { points, omitted: omitted.size };
}

/** Shards learn slightly different functions, and so other groups. They divide the functions instead. */
function sharesOf(surveys: readonly Survey[], { shard }: HoldSettings): readonly Share[] {
  return surveys.map((survey, index) => {
    const earlier = surveys.slice(0, index).filter(({ operation }) => operation === undefined);
    // The first survey has only periodic work, which can race with each of the later transitions.
    const owners = survey.operation ? earlier.slice(0, 1) : earlier.slice(1);
    const known = new Set([
      ...owners.flatMap(({ rare = [] }) => rare.map(({ name }) => name)),
      ...earlier.flatMap(({ files = [] }) => files),
    ]);
    const rare = (survey.rare ?? []).filter(({ name }) => isInShard(pointId(name), shard));
    // Installing a snapshot can have the same file operations as taking one, so the likeliest always stays.
    const files = likeliestFirst(survey.files ?? []).filter(
      (event, rank) => rank === 0 || !known.has(event),
    );
    const fresh = affordable(rare.filter(({ name }) => !known.has(name)));
    return {
      ...survey,
      rare,
      fresh,
      files,
    };
  });
}

function queuesOf(
  { scenario, operation: own, files = [], rare, fresh }: Share,
  shares: readonly Share[],
  { operations, crash }: HoldSettings,
): readonly (readonly QueuedRace[])[] {
  const phases = phasesOf(fresh);
  const delays = phases.map((group) => delayOf(group));
  const samples = samplesOf(own === undefined ? affordable(rare) : fresh).map((group) => ({
    ...delayOf(group, HOLD_MS.short),
    repeat: true,
  }));
  if (own !== undefined) {
    const beforeCrash =
      crash && fresh.length > 0
        ? [{ ...delayOf(affordable(fresh, 1), HOLD_MS.short), scenario: crash }]
        : [];
    return [[...beforeCrash, ...delays, ...samples].map((race) => ({ operation: own, ...race }))];
  }
  const isPeriodic = scenario === shares[0]?.scenario;
  const withEachOperation = (races: readonly RaceParams[]): readonly RaceParams[] =>
    races.flatMap((race) => operations.map((operation) => ({ operation, ...race })));
  // The hold at the beginning of each phase starts the operation, which the transition then overtakes.
  const heads = phases.flatMap((group) => group.slice(0, 1));
  const slowOperations = shares.flatMap(({ operation, ...other }) =>
    operation && other.scenario !== scenario && other.fresh.length > 0 && heads.length > 0
      ? { operation, ...delayOf([...heads, ...affordable(other.fresh, 1)]) }
      : [],
  );
  return [
    withEachOperation(files.slice(0, FILES_MAX).map((holdAt) => ({ holdAt }))),
    [
      ...delays,
      ...samples.map((race) => (isPeriodic ? { ...race, scenario: crash } : race)),
      ...withEachOperation(delays),
      ...slowOperations,
    ],
  ];
}

/** The last rename of a transition usually publishes its new state. */
function likeliestFirst(files: readonly string[]): readonly string[] {
  const renames = files.filter((event) => event.startsWith('file rename '));
  return [...new Set([...files, ...renames].reverse())];
}
