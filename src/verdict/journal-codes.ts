// The reason codes that a campaign's journal stores for an attempt.

import type { Outcome } from './outcome.ts';

/** A sweep has at most one code, whatever the codes of its runs. */
export function sweepCodes(
  { gaps, otherFindings }: Outcome,
  isResumable: boolean,
): readonly string[] {
  if (isResumable) return ['sweep-unfinished'];
  if (gaps.length > 0) return ['sweep-inconclusive'];
  return otherFindings.some(({ kind }) => kind === 'untested') ? ['sweep-untested'] : [];
}

/** `time-limit` stands for any sweep that `--resume` can continue. */
export function endingOfCodes(codes: readonly string[]): Outcome['ending'] {
  if (codes.includes('interrupted')) return 'interrupted';
  return codes.includes('sweep-unfinished') ? 'time-limit' : 'complete';
}

/** `sweep-untested` is no gap: it only repeats the untested writes, which are findings. */
export function isGapCode(code: string): boolean {
  return code !== 'sweep-untested';
}
