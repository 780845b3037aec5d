// When to stop: the chance that more runs would show something new. Runs are samples, and what they
// show are species (Böhme, "STADS: Software Testing as Species Discovery", TOSEM 2018). Good and
// Turing's estimate is the share of runs that showed something which no other run has shown: leave
// any one run out, and that is how often it would have been news to the others.
//
//   runs  1: a b   2: b   3: b c   4: b   →   1 and 3 were news: 2 of 4

import { intervalOf } from '../base/proportion.ts';
import type { Coverage } from './coverage.ts';
import type { Counted } from './sightings.ts';

export interface Chance {
  readonly chance: number;
  /** Of 95 %. */
  readonly low: number;
  readonly high: number;
}

/** What is new where a run is the first to show it: anything, or a way to fail. */
export const NEWS: readonly Counted[] = ['met', 'moment', 'failure'];
export const NEW_FAILURE: readonly Counted[] = ['failure'];

/** The chance that `ahead` more runs like these show any news that none of these has shown. */
export function chanceOf(news: readonly Counted[], coverage: Coverage, ahead: number): Chance {
  const { runs } = coverage;
  const seen = news.flatMap((counted) => [...coverage.of(counted).values()]);
  const [once, twice] = [1, 2].map(
    (often) => new Set(seen.flatMap((each) => (each.runs === often ? [each.first] : []))).size,
  ) as [number, number];
  // What was seen twice might as well have been seen once: the estimate errs by more than a share
  // of so many runs (Esty, "A Normal Limit Law for a Nonparametric Estimator of the Coverage of a
  // Random Sample", 1983), as if there had been fewer of them.
  const fewer = 1 + (2 * twice) / (once + 1);
  const [low, high] = intervalOf({ hits: once / fewer, of: runs / fewer });
  const within = (each: number): number => 1 - (1 - each) ** ahead;
  return { chance: within(runs === 0 ? 1 : once / runs), low: within(low), high: within(high) };
}
