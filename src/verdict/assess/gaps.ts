// Turns the reasons of a run into the gaps of its sweep.

import type { Doubt } from '../../results/run.ts';
import type { SweepGap } from './types.ts';

export function gapOfRun(run: string, { code, text, causes = [] }: Doubt): SweepGap {
  return { code, text: `${text} (${run})`, ...(causes.length > 0 && { causes }), run };
}

/** A gap that no run reported. */
export function sweepGap(text: string): SweepGap {
  return { code: 'sweep-inconclusive', text };
}

/** The first reason of a run usually causes the others, so the sweep's `reasons` list only that one. */
export function listingFirst(gaps: readonly SweepGap[]): readonly SweepGap[] {
  return gaps.map((gap, index) => (index === 0 ? gap : { ...gap, isExtra: true }));
}
