// The results of a sweep, as an outcome for the gate.

import { type Finding, type Gap, noBetterThan, type Outcome } from '../verdict/outcome.ts';
import { coverageLimits } from './coverage-limits.ts';
import { isResumable } from './resumable.ts';
import type { SweepResults } from './types.ts';

export function outcomeOfSweep(results: SweepResults): Outcome {
  const { verdict, violations, footprints, ending } = results;
  return noBetterThan(verdict, {
    violations: ofKind('violation', violations),
    otherFindings: [
      ...ofKind('review', footprints?.review),
      ...ofKind('untested', footprints?.untested),
    ],
    gaps: gapsOf(results),
    limits: coverageLimits(results),
    isWhole: isWhole(results),
    ending,
  });
}

function ofKind(kind: Finding['kind'], list: readonly Omit<Finding, 'kind'>[] = []): Finding[] {
  return list.map(({ signature, text, damage }) => ({
    kind,
    signature,
    text,
    ...(damage && { damage }),
  }));
}

/** Leaves out the untested writes, which are findings. */
function gapsOf(results: SweepResults): readonly Gap[] {
  const { reasons, footprints } = results;
  const code = isResumable(results) ? 'sweep-unfinished' : 'sweep-inconclusive';
  const untested = new Set(footprints?.untested.map(({ text }) => text));
  const gaps = reasons.filter((text) => !untested.has(text)).map((text) => ({ code, text }));
  const isEmpty = gaps.length === 0 && footprints?.swept.length === 0;
  return isEmpty ? [{ code, text: 'no write was swept, so nothing was tested' }] : gaps;
}

function isWhole(results: SweepResults): boolean {
  const { only = [], shard, points } = results.selection;
  return only.length === 0 && !shard && !points && results.ending === 'complete';
}
