// Decides which reasons of a run a later run can replace, and which stay as gaps of the sweep.

import type { Doubt, RunResults } from '../../run/types.ts';
import { reasonOf } from '../reasons.ts';
import { hasCause, wasOverloaded } from './causes.ts';
import { gapOfRun, listingFirst } from './gaps.ts';
import type { TrialPolicy } from './policy.ts';
import type { Decision, NamedRun } from './types.ts';

export function isReplaceable(doubt: Doubt, results: RunResults, policy: TrialPolicy): boolean {
  const { kind } = reasonOf(doubt.code);
  if (policy.replacesBy === 'kind')
    return wasOverloaded(results) || kind === 'untested' || kind === 'undecided';
  if (hasCause(doubt, 'untraced')) return false;
  if (wasOverloaded(results) || hasCause(doubt, 'all-refused')) return true;
  return kind === 'undecided' && !hasCause(doubt, 'observation-failed');
}

export function keepGaps({ name, results }: NamedRun, policy: TrialPolicy): readonly Decision[] {
  const gaps = results.doubts
    .filter((doubt) => results.verdict === 'unknown' && !isReplaceable(doubt, results, policy))
    .map((doubt) => gapOfRun(name, doubt));
  if (gaps.length === 0) return [];
  return [{ kind: 'keep-gaps', gaps: policy.replacesBy === 'kind' ? listingFirst(gaps) : gaps }];
}
