// Decides whether a simulated candidate may replace the run that is being shrunk.

import { hypothesesOf } from '../../../checkers/diagnosis/hypotheses.ts';
import { closestTo, withoutOthers } from '../../run/findings/same-bug.ts';
import { type Finding, idOf } from '../../verdict/outcome.ts';

export type CandidateTest = (signature: string | null, findings: readonly Finding[]) => boolean;

/** If `wanted` alone gave the stored run its signature, the candidate must keep that too. */
export function candidateTest(wanted: Finding, stored: readonly Finding[]): CandidateTest {
  const leading = stored.filter(({ signature }) => signature === stored[0]?.signature);
  const keepsSignature = leading.length === 1 && leading[0]?.signature === wanted.signature;
  return (signature, findings) =>
    (!keepsSignature || signature === wanted.signature) &&
    keepsId(wanted, withoutOthers(findings, wanted, stored));
}

/**
 * A history of too few operations fits several hypotheses, and so has another id. An anomaly without a
 * diagnosis may gain one, because its signature still names it.
 */
export function keepsId(wanted: Finding, findings: readonly Finding[]): boolean {
  const limit = hypothesesOf(idOf(wanted)).length > 0 ? 'identical' : 'narrower';
  return closestTo(wanted, findings, limit) !== undefined;
}
