// Removes holds and the operation from a race, for as long as its violation recurs.

import { split } from '../../../nemeses/parts/narrowing.ts';
import type { RaceParams } from '../../faults/vocabulary/race.ts';
import type { Attempt } from '../events/event-runs.ts';
import { HOLD_MS } from './function-groups.ts';
import { hasHolds } from './race-points.ts';

/** Each round takes a whole run, so it tries this many parts side by side, which halves the set twice. */
export const PARTS = 4;
/**
 * Up to this many functions are left out one at a time. That takes a run for each, and eight can
 * run at once by default. A violation that seems to need more is rare.
 */
const SINGLY_MAX = 8;

/**
 * Returns the narrower races that failed, the narrowest last. `attempt` runs a race on a fresh cluster,
 * and resolves to null unless the violation recurs.
 */
export async function narrowRace(
  first: Attempt,
  attempt: (race: RaceParams) => Promise<Attempt | null>,
): Promise<readonly Attempt[]> {
  for (const round of roundsAfter(first)) {
    const found = (await Promise.all(round.map(attempt))).find((each) => each !== null);
    if (found) return [found, ...(await narrowRace(found, attempt))];
  }
  return [];
}

/** Narrower races. Those of one round run side by side. */
function* roundsAfter({ task, run }: Attempt): Generator<readonly RaceParams[]> {
  const { race = {} } = task.point;
  const { functions = [], delayMs = 0 } = race;
  // A function in which that run held no thread played no part.
  const held = run.results.scenarios?.[0]?.race?.delayed?.filter((name) =>
    functions.includes(name),
  );
  const names = held?.length ? held : functions;
  const only = (part: readonly string[]): RaceParams => ({ ...race, functions: part });
  // A violation may need the total delay, for example to outlast an election timeout.
  const longer = (part: readonly string[]): RaceParams => ({
    ...only(part),
    delayMs: Math.min(HOLD_MS.maximum, Math.round((delayMs * names.length) / part.length)),
  });
  const without = (part: readonly string[]): RaceParams =>
    only(names.filter((name) => !part.includes(name)));
  if (names.length > 1) {
    yield split(names, PARTS).map(longer);
    yield split(names, 2).flatMap((half) => [only(half), longer(half)]);
  }
  yield withoutOneKind(race);
  if (names.length > 2)
    yield split(names, names.length > SINGLY_MAX ? PARTS : names.length).map(without);
  if (names.length < functions.length) yield [only(names)];
}

/** The race without its holds, and without its operation. */
function withoutOneKind({ operation, learn, ...holds }: RaceParams): readonly RaceParams[] {
  if (operation !== undefined && hasHolds(holds))
    return [{ operation }, ...(holds.functions ? [holds] : [])];
  return operation !== undefined || learn || hasHolds(holds) ? [{}] : [];
}
