// Reads the reason codes that a campaign's journal stores for an attempt.

import type { Outcome } from './outcome.ts';

/** `time-limit` stands for any sweep that `--resume` can continue. */
export function endingOfCodes(codes: readonly string[]): Outcome['ending'] {
  if (codes.includes('interrupted')) return 'interrupted';
  return codes.includes('sweep-unfinished') ? 'time-limit' : 'complete';
}

/** `sweep-untested` is no gap: it only repeats the untested writes, which are findings. */
export function isGapCode(code: string): boolean {
  return code !== 'sweep-untested';
}
