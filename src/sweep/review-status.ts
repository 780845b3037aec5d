// Gives the faults with a finding for review their own status, so that none of them counts as passed.

import type { PointEffect } from '../faults/vocabulary/point.ts';
import { keyOf } from '../run/points/selection.ts';
import type { TrialStatus } from '../verdict/assess/types.ts';
import type { SweepResults, SweptPoint } from './types.ts';

/** Also corrects the stored results of releases without that status. */
export function withReviewStatus(results: SweepResults): SweepResults {
  const { footprints, counts } = results;
  const damaged = new Set(
    footprints?.review.flatMap(({ faults, similar }) => [...faults, ...similar].map(keyOf)),
  );
  let changed = 0;
  const points = results.points.map((swept): SweptPoint => {
    const trials = { ...swept.trials };
    for (const [effect, status] of Object.entries(trials) as [PointEffect, TrialStatus][]) {
      if (status !== 'passed' || !damaged.has(keyOf({ point: swept.point, effect }))) continue;
      trials[effect] = 'review';
      changed++;
    }
    return { ...swept, trials };
  });
  if (changed === 0) return results;
  const review = (counts.review ?? 0) + changed;
  return { ...results, points, counts: { ...counts, passed: counts.passed - changed, review } };
}
