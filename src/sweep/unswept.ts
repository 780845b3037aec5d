// The faults that a sweep's plan leaves out, although the user has not excluded them.

import type { PlannedSweep } from './plan-sweep.ts';
import type { SweepWarning } from './types.ts';

export function unsweptParts({ kinds, events, selection }: PlannedSweep): readonly SweepWarning[] {
  const unavailable = events?.warnings ?? [];
  if (selection.points !== undefined || kinds.length !== 1) return unavailable;
  const subject = kinds.includes('calls') ? 'files' : 'calls';
  const text = `${subject} were not swept; a note gives the reason`;
  return [...unavailable, { code: 'points-not-swept', text, subject }];
}
