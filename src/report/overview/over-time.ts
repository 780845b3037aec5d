// What checkers measured over time, as it stands in the results of a run.

import type { OverTime } from '../../../checkers/checker.ts';
import type { Json, JsonObject } from '../../base/json.ts';
import type { RunResults } from '../../results/run.ts';
import type { Span } from '../operations.ts';

/** All that stand as `over-time` in the statistics of a check, in the order of the checkers. */
export function overTimeOf(results: RunResults | null): readonly OverTime[] {
  return Object.values(results?.checkers ?? {}).flatMap(({ statistics }) => {
    const found = (statistics as JsonObject | null | undefined)?.['over-time'];
    return Array.isArray(found) ? (found.filter(isOverTime) as unknown as OverTime[]) : [];
  });
}

/** The points in a span of time, and the last one before it, whose values still hold. */
export function overTimeWithin(measured: OverTime, { from, to }: Span): OverTime {
  const start = Math.max(
    0,
    measured.times.findLastIndex((time) => time <= from),
  );
  const end = measured.times.findLastIndex((time) => time <= to) + 1;
  const lines = Object.entries(measured.lines).map(([name, line]) => [
    name,
    line.slice(start, end),
  ]);
  return { ...measured, times: measured.times.slice(start, end), lines: Object.fromEntries(lines) };
}

/** A checker of somebody else may keep something else under this name. */
function isOverTime(value: Json): boolean {
  const { times, lines } = (value ?? {}) as JsonObject;
  if (!Array.isArray(times) || typeof lines !== 'object' || lines === null) return false;
  return Object.values(lines).every((line) => Array.isArray(line) && line.length === times.length);
}
