// The results of one run, as an outcome for the gate.

import { type Finding, noBetterThan, type Outcome } from '../verdict/outcome.ts';
import { wasCutShort, wasInterrupted } from '../verdict/run-facts.ts';
import { type Violation, violationsOf } from './signature.ts';
import type { RunResults } from './types.ts';

export function outcomeOfRun(results: RunResults): Outcome {
  const violations = violationsOf(results).map(findingOf);
  const ending = endingOf(results);
  return noBetterThan(results.verdict, {
    violations,
    otherFindings: [],
    gaps: results.doubts.map(({ code, text, causes }) => ({
      code,
      text,
      ...(causes && { causes }),
    })),
    limits: results.warnings ?? [],
    isWhole: true,
    ending,
  });
}

export function findingOf({ signature, summary }: Violation): Finding {
  return { kind: 'violation', signature, text: summary };
}

function endingOf(results: RunResults): Outcome['ending'] {
  if (wasInterrupted(results)) return 'interrupted';
  if (wasCutShort(results)) return 'abandoned';
  return results.stopped ? 'bail' : 'complete';
}
