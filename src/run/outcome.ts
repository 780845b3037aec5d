// The results of one run, as an outcome for the gate.

import { type Finding, type Gap, noBetterThan, type Outcome } from '../verdict/outcome.ts';
import { wasCutShort, wasInterrupted } from '../verdict/run-facts.ts';
import { type Violation, violationsOf } from './signature.ts';
import type { RunResults } from './types.ts';

const STOPPED: Gap = {
  code: 'run-unfinished',
  text: 'the run stopped at its first violation; omit --stop-on-violation to test the rest',
};

export function outcomeOfRun(results: RunResults): Outcome {
  const violations = violationsOf(results).map(findingOf);
  const signatures = violations.map(({ signature }) => signature);
  const gaps = results.doubts.map(
    ({ code, text, causes }): Gap => ({
      code,
      text,
      ...(causes && { causes }),
      ...(signatures.length > 0 && { signatures }),
    }),
  );
  const ending = endingOf(results);
  return noBetterThan(results.verdict, {
    violations,
    otherFindings: (results.unconfirmed ?? []).map(({ signature, summary }) => ({
      kind: 'unconfirmed',
      signature,
      text: `the run ended before this could be confirmed: ${summary}`,
    })),
    gaps: results.stopped ? [...gaps, STOPPED] : gaps,
    limits: results.warnings ?? [],
    isWhole: ending === 'complete',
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
