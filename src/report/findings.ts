// The wording and JUnit cases of findings, which sweeps and campaigns share.

import type { GatedFinding } from '../verdict/known.ts';
import { idOf } from '../verdict/outcome.ts';
import type { JunitCase, JunitOutcome } from './junit.ts';

/** Null if no known entry matches the finding. */
export function acceptanceText({ known, isAccepted }: GatedFinding): string | null {
  if (known === null) return null;
  const state = isAccepted ? 'accepted until' : 'acceptance expired on';
  return `${state} ${known.expires}: ${[known.reason, known.issue].filter(Boolean).join(', ')}`;
}

/** Violations may share an id, and CI servers drop cases with the same name. */
export function findingCases(
  findings: readonly GatedFinding[],
  detailsOf: (index: number) => readonly string[],
): readonly JunitCase[] {
  const seen = new Map<string, number>();
  return findings.map((finding, index) => {
    const signature = idOf(finding);
    const number = (seen.get(signature) ?? 0) + 1;
    seen.set(signature, number);
    const details = detailsOf(index);
    const outcome = outcomeOf(finding, details);
    const name = number === 1 ? signature : `${signature} (${number})`;
    return { name, outcome, output: outcome.element === 'skipped' ? details : [] };
  });
}

function outcomeOf(finding: GatedFinding, details: readonly string[]): JunitOutcome {
  const { kind, signature, text, isAccepted } = finding;
  const acceptance = acceptanceText(finding);
  const message = acceptance === null ? text : `${text} (${acceptance})`;
  if (isAccepted) return { element: 'skipped', message: `known: ${message}` };
  if (kind === 'review') return { element: 'skipped', message: `for review: ${message}` };
  const element = kind === 'violation' ? 'failure' : 'error';
  return { element, message, type: signature, body: [message, ...details] };
}
