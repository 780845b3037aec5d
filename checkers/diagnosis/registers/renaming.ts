// A register with unique values is checked without search, but an assumed write repeats a value.
// Giving the repetition a new value restores uniqueness. If the result is valid, so is the original.

import { ABSENT } from '../../../src/history/value-pool.ts';
import { groupBy } from '../../group-by.ts';
import { isFailed, type Step } from './steps.ts';

/** A whole number is its own code, so these need no entry in the value pool. */
const FIRST_NEW_VALUE = 2 ** 30;

/** Undefined if there is nothing to rename, or renaming would be unsound or useless. */
export function withUniqueValues(steps: readonly Step[], initial: number): Step[] | undefined {
  const repeats = steps.filter(({ isRepeat }) => isRepeat).sort((a, b) => a.end - b.end);
  if (repeats.length === 0 || initial >= FIRST_NEW_VALUE) return undefined;
  const written = new Set<number>();
  for (const step of steps) {
    // A refusal could pass merely because its value has another name.
    if (isFailed(step) || Math.max(step.sets, step.sees) >= FIRST_NEW_VALUE) return undefined;
    if (step.isRead) continue;
    if (step.sets === ABSENT || step.f === 'delete') return undefined;
    if (step.isRepeat) continue;
    if (written.has(step.sets)) return undefined;
    written.add(step.sets);
  }
  const names = new Map(repeats.map((step, at) => [step, FIRST_NEW_VALUE + at]));
  const byValue = groupBy(repeats, ({ sets }) => sets);
  return steps.map((step) => {
    const source = byValue.get(step.sees)?.findLast(({ end }) => end <= step.end);
    if (source === undefined && !step.isRepeat) return step;
    const sees = (source && names.get(source)) ?? step.sees;
    const sets = names.get(step) ?? step.sets;
    if (step.isRead) return { ...step, output: sees };
    return step.f === 'cas' ? { ...step, input: sees, input2: sets } : { ...step, input: sets };
  });
}
