// Separates the inconclusive runs that another attempt can replace from those that showed a problem.

import type { Doubt } from '../../run/types.ts';
import { gapOfRun, listingFirst } from '../../verdict/assess/gaps.ts';
import type { SweepState } from '../state.ts';
import { type FinishedRun, wasOverloaded } from '../sweep-runs.ts';

/** These say only that the run tested less than planned. */
const UNTESTED: readonly Doubt['code'][] = [
  'no-operation-under-fault',
  'faults-met-nothing',
  'fault-without-evidence',
  'fault-not-carried-out',
  'no-stored-data-hit',
  'no-used-link-hit',
  'no-message-cut',
  'tunnel-stalled',
];

export function hasOnlyTestedLess({ results }: FinishedRun): boolean {
  return results.doubts.every(({ code }) => UNTESTED.includes(code));
}

/** A cluster that once did not recover is not `valid`, even if it recovers from the same faults later. */
export function noteOutages(state: SweepState, run: FinishedRun): void {
  const { name, results } = run;
  if (results.verdict !== 'unknown' || wasOverloaded(results)) return;
  const outages = results.doubts.filter(
    ({ code }) => code !== 'checker-undecided' && !UNTESTED.includes(code),
  );
  if (outages.length === 0) return;
  state.gaps.add(...listingFirst(outages.map((each) => gapOfRun(name, each))));
  state.checkers.noteUnexplained(run);
}
