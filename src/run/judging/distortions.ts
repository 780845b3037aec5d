// Withholds the violations of a run that Ordeal's own interference may have caused.

import type { RunResults } from '../../results/run.ts';
import { distortionOf } from '../../verdict/distortion.ts';
import { unconfirmed } from '../interruption.ts';

type Checkers = RunResults['checkers'];

/** Turns each violation of a distorted run into `unknown`, with its summary in the reason. */
export function unlessDistorted(
  checkers: Checkers,
  run: Pick<RunResults, 'doubts' | 'warnings'>,
): Checkers {
  const why = distortionOf(run);
  if (why === null) return checkers;
  return Object.fromEntries(
    Object.entries(checkers).map(([name, result]) => [
      name,
      unconfirmed(result, why.text, why.cause),
    ]),
  );
}
