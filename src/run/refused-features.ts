// A program that the simulator refused a feature does not behave as it would in production, so its
// violations are inconclusive.

import { unconfirmed } from './interruption.ts';
import type { RunResults } from './types.ts';

type Checkers = RunResults['checkers'];

export function wasRefused({ doubts }: Pick<RunResults, 'doubts'>): boolean {
  return doubts.some(({ code }) => code === 'not-simulated');
}

/** After a refusal, turns each violation into `unknown`, with its summary in the reason. */
export function unlessRefused(checkers: Checkers, run: Pick<RunResults, 'doubts'>): Checkers {
  if (!wasRefused(run)) return checkers;
  return Object.fromEntries(
    Object.entries(checkers).map(([name, result]) => [
      name,
      unconfirmed(result, 'the simulator refused a feature of the program'),
    ]),
  );
}
