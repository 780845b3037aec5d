// The fewest of some things that still contradict each other. Knowing less never makes a
// contradiction, so one pass over them is enough, in groups at first, and ever smaller ones.

import type { Verdict } from './checker.ts';

export interface SmallestSet<Each> {
  readonly kept: readonly Each[];
  /** Whether it is certain that none of them can be left out. */
  readonly isSmallest: boolean;
}

/** `all` contradict each other. At most `partsMax` parts of them are judged. */
export function smallestSet<Each>(
  all: readonly Each[],
  partsMax: number,
  judge: (part: readonly Each[]) => Verdict,
): SmallestSet<Each> {
  let kept = all;
  let isSmallest = true;
  let judged = 0;
  for (let size = Math.max(1, all.length >> 1); ; size >>= 1) {
    for (let at = 0; at < kept.length;) {
      const fewer = [...kept.slice(0, at), ...kept.slice(at + size)];
      judged += 1;
      if (judged > partsMax) return { kept, isSmallest: false };
      const verdict = fewer.length === 0 ? 'valid' : judge(fewer);
      if (verdict === 'invalid') kept = fewer;
      else {
        at += size;
        // Only what was tried alone counts in the end.
        if (size === 1 && verdict === 'unknown') isSmallest = false;
      }
    }
    if (size === 1) return { kept, isSmallest };
  }
}
