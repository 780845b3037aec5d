// Separates a sweep's untested writes, which a user can accept, from its other gaps.

import type { SweepResults } from './types.ts';

/** Why the sweep is incomplete, even if all of its findings are accepted. */
export function otherReasonsOf({ reasons, footprints }: SweepResults): readonly string[] {
  if (footprints === undefined) return reasons;
  const untested = new Set(footprints.untested.map(({ text }) => text));
  const others = reasons.filter((text) => !untested.has(text));
  const isEmpty = others.length === 0 && footprints.swept.length === 0;
  return isEmpty ? ['no write was swept, so nothing was tested'] : others;
}
