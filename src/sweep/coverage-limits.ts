// The limits that qualify a sweep's verdict, worded for reports, campaigns and the library.

import { count, formatNumber } from '../base/text.ts';
import { splitEvent } from '../faults/vocabulary/scenario.ts';
import type { CoverageLimit } from '../verdict/limits.ts';
import { isWholeScenario } from './events/scenario-points.ts';
import { footprintLimits } from './footprint-limits.ts';
import type { LevelResult, SweepResults, SweptPoint } from './types.ts';

export function coverageLimits(results: SweepResults): readonly CoverageLimit[] {
  const levels = unfinishedLevels(results).map((each): CoverageLimit => {
    const state = each.result === 'not-run' ? 'was not run' : 'is incomplete';
    const remedy = each.isRequired ? '' : `: add \`--level ${each.level}\``;
    const text = `level ${each.level} ${state} (${levelSize(each)})${remedy}`;
    return { code: 'level-not-covered', text, subject: each.level };
  });
  const links = (results.opaqueLinks ?? []).map(
    (link): CoverageLimit => ({
      code: 'opaque-link',
      subject: link,
      text: `${link} is opaque (encrypted, or an unknown protocol), so its calls are named only by position`,
    }),
  );
  const changes = (results.resume?.software?.accepted ?? []).map(
    (text): CoverageLimit => ({ code: 'software-changed', text }),
  );
  return [
    ...changes,
    ...levels,
    ...links,
    ...footprintLimits(results.footprints),
    ...unreached(results),
    ...(results.warnings ?? []),
  ];
}

/** Each scenario that was not reached has its own warning. */
function unreached({ counts, points }: SweepResults): readonly CoverageLimit[] {
  const scenarios = points.filter(
    ({ point, trials }) => isWholeScenario(point) && Object.values(trials).includes('not-reached'),
  );
  const moments = points.flatMap(unreachedMoment);
  const faults = counts['not-reached'] - scenarios.length - moments.length;
  const text = `${count(faults, 'fault')} could not be injected, because the point did not occur again`;
  return faults === 0 ? moments : [...moments, { code: 'point-not-reached', text }];
}

/** A gate has one fault at each moment. */
function unreachedMoment({ point, trials, levels = {} }: SweptPoint): CoverageLimit | [] {
  if (point.phase !== 'event' || !Object.values(levels).includes('scenarios')) return [];
  if (!Object.values(trials).includes('not-reached')) return [];
  const [, subject] = splitEvent(point.event ?? '');
  const text = `the moment ${subject} did not occur again, so it had no fault`;
  return { code: 'moment-untested', text, subject };
}

/** The notes that do not repeat one of the limits. */
export function otherNotes({ notes, warnings = [] }: SweepResults): readonly string[] {
  return notes.filter((note) => !warnings.some(({ text }) => text === note));
}

export function unfinishedLevels({ levels = [], points }: SweepResults): readonly LevelResult[] {
  return levels.filter(
    (each) => each.result === 'not-run' || each.result === 'incomplete' || wasDropped(each, points),
  );
}

/** An optional level with a violation is `invalid`, even if the sweep skipped the rest of its faults. */
function wasDropped(
  { level, result, isRequired, tried, faults }: LevelResult,
  points: SweepResults['points'],
): boolean {
  if (result !== 'invalid' || isRequired || tried === faults) return false;
  return points.some(({ trials, levels = {} }) =>
    Object.entries(trials).some(
      ([effect, status]) => status === 'skipped' && levels[effect as keyof typeof levels] === level,
    ),
  );
}

/** "12 of 40 faults tried, about 2 min left". */
export function levelSize(
  { result, faults, tried, estimatedMs }: LevelResult,
  noun = 'fault',
): string {
  const hasEstimate = result !== 'valid' && estimatedMs > 0;
  const time = roundedTime(estimatedMs);
  if (faults === null) return `${noun}s not counted${hasEstimate ? `, about ${time}` : ''}`;
  const total = count(faults, noun);
  if (tried >= faults) return total;
  if (tried === 0) return hasEstimate ? `${total}, about ${time}` : total;
  return `${formatNumber(tried)} of ${total} tried${hasEstimate ? `, about ${time} left` : ''}`;
}

function roundedTime(milliseconds: number): string {
  const seconds = Math.ceil(milliseconds / 1_000);
  if (seconds < 90) return `${seconds} s`;
  const minutes = Math.round(seconds / 60);
  return minutes < 120 ? `${minutes} min` : `${formatNumber(Math.round(minutes / 60))} h`;
}

/** A level that `--level` left out is not a gap, and needs no remedy. */
export function isUnrequestedLevel(
  { code, subject }: CoverageLimit,
  results: SweepResults,
): boolean {
  if (code !== 'level-not-covered' || results.selection.levels === undefined) return false;
  return results.levels?.some(({ level, isRequired }) => level === subject && !isRequired) ?? false;
}
