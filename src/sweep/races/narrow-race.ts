// Removes holds and the operation from a race, for as long as its violation recurs.

import type { RaceParams, RareFunction } from '../../faults/vocabulary/race.ts';
import type { Attempt } from '../events/event-runs.ts';
import { holdMsFor, split } from './function-groups.ts';
import { hasHolds } from './race-points.ts';

/** Each round takes a whole run, so it tries this many parts side by side, which halves the set twice. */
export const PARTS = 4;
/** A violation that seems to need more functions than this is rare, and further runs would miss it too. */
const PARTS_MAX = 8;

/** `attempt` runs a race on a fresh cluster, and resolves to null unless the violation recurs. */
export async function narrowRace(
  first: Attempt,
  known: ReadonlyMap<string, RareFunction>,
  attempt: (race: RaceParams) => Promise<Attempt | null>,
): Promise<Attempt> {
  let current = first;
  const narrows = async (races: readonly RaceParams[]): Promise<boolean> => {
    const found = (await Promise.all(races.map(attempt))).find((each) => each !== null);
    current = found ?? current;
    return found !== undefined;
  };
  const withOnly = (functions: readonly string[]): RaceParams => ({
    ...current.task.point.race,
    functions,
    delayMs: holdMsFor(functions.flatMap((name) => known.get(name) ?? [])),
  });
  const dropsFunctions = async (): Promise<boolean> => {
    for (const round of roundsOf(current)) if (await narrows(round.map(withOnly))) return true;
    return false;
  };
  await narrows(withoutOnePart(first.task.point.race));
  while (await dropsFunctions());
  return current;
}

/** The race without its holds, and without its operation. */
function withoutOnePart({ operation, learn, ...holds }: RaceParams = {}): readonly RaceParams[] {
  if (operation === undefined) return hasHolds(holds) ? [{}] : [];
  if (!hasHolds(holds)) return [{}];
  return [{}, { operation }, ...(holds.functions ? [holds] : [])];
}

/** Smaller sets of functions: each part, each half, and then all but one part, for ever smaller parts. */
function* roundsOf({ task, run }: Attempt): Generator<readonly (readonly string[])[]> {
  const { functions = [] } = task.point.race ?? {};
  // A function in which that run held no thread played no part.
  const { delayed = [] } = run.results.scenarios?.[0]?.race ?? {};
  const held = delayed.filter((name) => functions.includes(name));
  const names = held.length > 0 ? held : functions;
  if (names.length > 1) yield split(names, PARTS);
  if (names.length > 3) yield split(names, 2);
  for (let parts = PARTS; names.length > 2 && parts <= PARTS_MAX; parts *= 2) {
    yield split(names, parts).map((part) => names.filter((name) => !part.includes(name)));
    if (parts >= names.length) break;
  }
  if (names.length < functions.length) yield [names];
}
