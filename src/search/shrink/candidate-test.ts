// Decides whether a simulated candidate may replace the run that is being shrunk.

import { closestTo, withoutOthers } from '../../run/same-bug.ts';
import type { Finding } from '../../verdict/outcome.ts';

export type CandidateTest = (signature: string | null, findings: readonly Finding[]) => boolean;

/**
 * A history of a few operations often fits several hypotheses, so a tie counts. If `wanted` alone gave
 * the stored run its signature, the candidate must keep that too.
 */
export function candidateTest(wanted: Finding, stored: readonly Finding[]): CandidateTest {
  const leading = stored.filter(({ signature }) => signature === stored[0]?.signature);
  const keepsSignature = leading.length === 1 && leading[0]?.signature === wanted.signature;
  return (signature, findings) =>
    (!keepsSignature || signature === wanted.signature) &&
    closestTo(wanted, withoutOthers(findings, wanted, stored), 'tied') !== undefined;
}
