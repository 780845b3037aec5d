// Explains an inconclusive run, in particular one whose checks could no longer be observed.

import type { Doubt, RunResults } from '../../results/run.ts';
import { wasOverloaded } from './causes.ts';
import { gapOfRun, listingFirst, sweepGap } from './gaps.ts';
import type { NamedRun, SweepGap } from './types.ts';

const REMEDY =
  "find the error in that run's service logs; if damaged data causes it, add a noRows check that queries the database for that data";

export interface Unanswered {
  readonly check: string;
  readonly response: string;
}

/** The checks whose final observation failed. Empty if the run has a more basic problem. */
export function unansweredIn(results: RunResults): readonly Unanswered[] {
  const found = Object.entries(results.checkers).flatMap(([check, result]) =>
    result.verdict === 'unknown' && result.cause === 'observation-failed'
      ? { check, response: result.response ?? result.reason }
      : [],
  );
  const follows = ({ code, check }: Doubt): boolean =>
    code === 'checker-undecided' || found.some((each) => each.check === check);
  return results.doubts.every(follows) && !wasOverloaded(results) ? found : [];
}

export function whyInconclusive({ name, results }: NamedRun, advice = REMEDY): readonly SweepGap[] {
  const texts = unansweredIn(results).map(
    ({ check, response }) =>
      `the check \`${check}\` could no longer be answered; last response: ${response}`,
  );
  const [first = sweepGap(`the run ended before its last step (${name})`), ...others] =
    results.doubts.map((doubt) => gapOfRun(name, doubt));
  const text = texts.length === 0 ? first.text : `${texts.join('; ')} (${name}); ${advice}`;
  return listingFirst([{ ...first, text }, ...others]);
}
