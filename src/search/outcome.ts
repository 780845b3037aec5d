// The results of a seed search or a hunt, as an outcome for the gate.

import { merge, type Outcome, PASSED } from '../verdict/outcome.ts';
import type { SeedResult } from './seed-job.ts';

export const UNFINISHED_SEARCH: Outcome = {
  ...PASSED,
  gaps: [{ code: 'hunt-unfinished', text: 'the search did not reach its end' }],
  isWhole: false,
};

/** A hunt that has used its time is `complete`. */
export function outcomeOfSearch(
  results: readonly SeedResult[],
  ending: Outcome['ending'],
): Outcome {
  const isFinished = ending === 'complete' && results.length > 0;
  const merged = merge([...results.map(outcomeOfSeed), isFinished ? PASSED : UNFINISHED_SEARCH]);
  return { ...merged, ending };
}

export function outcomeOfSeed({ seed, outcome = PASSED }: SeedResult): Outcome {
  if (outcome.gaps.length === 0) return outcome;
  return { ...outcome, gaps: outcome.gaps.map((gap) => ({ ...gap, run: `seed ${seed}` })) };
}
