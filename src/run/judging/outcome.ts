// The results of one run, as an outcome for the gate.

import type { RunResults } from '../../results/run.ts';
import { type Finding, type Gap, idOf, noBetterThan, type Outcome } from '../../verdict/outcome.ts';
import { undecidedKeysOf, wasCutShort, wasInterrupted } from '../../verdict/run-facts.ts';
import { unfinishedRun } from '../../verdict/untested/endings.ts';
import { faultsAfterOutage } from '../../verdict/untested/nemeses.ts';
import { findingsOfRun } from '../findings/findings.ts';
import type { Violation } from '../findings/signature.ts';

export function outcomeOfRun(results: RunResults): Outcome {
  const violations = findingsOfRun(results);
  const signatures = [...new Set(violations.map(idOf))];
  const gaps = [...results.doubts, ...undecidedKeysOf(results)].map(
    ({ code, text, causes }): Gap => ({
      code,
      text,
      ...(causes && { causes }),
      ...(signatures.length > 0 && { signatures }),
    }),
  );
  const ending = endingOf(results);
  const outage = results.faults.find(({ recovery }) => recovery?.outcome === 'not-recovered');
  return noBetterThan(results.verdict, {
    violations,
    otherFindings: (results.unconfirmed ?? []).map(({ signature, summary }) => ({
      kind: 'unconfirmed',
      signature,
      text: `the run could not confirm this: ${summary}`,
    })),
    gaps: [...gaps, ...unfinishedRun(results)],
    limits: [...(results.warnings ?? []), ...faultsAfterOutage(outage, violations.length > 0)],
    isWhole: ending === 'complete' && outage === undefined,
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
