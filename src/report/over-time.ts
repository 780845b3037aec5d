// What checkers measured over time, as it stands in the results of a run.

import type { OverTime } from '../../checkers/checker.ts';
import type { Json, JsonObject } from '../base/json.ts';
import type { RunResults } from '../run/types.ts';

/** All that stand as `over-time` in the statistics of a check, in the order of the checkers. */
export function overTimeOf(results: RunResults | null): readonly OverTime[] {
  return Object.values(results?.checkers ?? {}).flatMap(({ statistics }) => {
    const found = (statistics as JsonObject | null | undefined)?.['over-time'];
    return Array.isArray(found) ? (found.filter(isOverTime) as unknown as OverTime[]) : [];
  });
}

/** A checker of somebody else may keep something else under this name. */
function isOverTime(value: Json): boolean {
  const { times, lines } = (value ?? {}) as JsonObject;
  if (!Array.isArray(times) || typeof lines !== 'object' || lines === null) return false;
  return Object.values(lines).every((line) => Array.isArray(line) && line.length === times.length);
}
