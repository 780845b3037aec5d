// The faults that a sweep's plan leaves out, although the user has not excluded them.

import type { SweepWarning } from '../verdict/limits.ts';
import type { PlannedSweep } from './plan-sweep.ts';

export function unsweptParts({
  kinds,
  unavailable = [],
  selection,
}: PlannedSweep): readonly SweepWarning[] {
  if (selection.points !== undefined || kinds.length !== 1) return unavailable;
  const subject = kinds.includes('calls') ? 'files' : 'calls';
  const isNamed = (each: SweepWarning): boolean =>
    each.subject === subject || (subject === 'files' && each.code === 'fuse-unavailable');
  if (unavailable.some(isNamed)) return unavailable;
  const text = `${subject} were not swept; a note gives the reason`;
  return [...unavailable, { code: 'points-not-swept', text, subject }];
}
