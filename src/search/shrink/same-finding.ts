// Decides whether a candidate still has the bug that is being shrunk.

import { findingsShow } from '../../run/findings.ts';
import { type Finding, idOf } from '../../verdict/outcome.ts';

/**
 * A history of a few operations often fits several hypotheses, so a tie that includes the wanted one
 * counts. An anomaly without a diagnosis does not, and neither does a finding with another id.
 */
export function counterpartOf(wanted: Finding, findings: readonly Finding[]): Finding | undefined {
  return (
    // Another finding of the run can share its signature, or one of its hypotheses.
    findings.find((each) => idOf(each) === idOf(wanted)) ??
    findings.find((each) => findingsShow([each], wanted) === 'yes') ??
    findings.find(
      ({ alsoFits, ...each }) => each.id !== undefined && findingsShow([each], wanted) === 'maybe',
    )
  );
}

/** Removes the stored run's other findings, which can share the signature of an unclassified one. */
export function withoutOthers(
  findings: readonly Finding[],
  wanted: Finding,
  stored: readonly Finding[],
): readonly Finding[] {
  const others = stored.map(idOf).filter((id) => id !== idOf(wanted));
  return findings.filter((each) => !others.includes(idOf(each)));
}

/** The test for candidates. If `wanted` alone gave the stored run its signature, that stays too. */
export function sameFindingAs(
  wanted: Finding,
  stored: readonly Finding[],
): (signature: string | null, findings: readonly Finding[]) => boolean {
  const leading = stored.filter(({ signature }) => signature === stored[0]?.signature);
  const keepsSignature = leading.length === 1 && leading[0]?.signature === wanted.signature;
  return (signature, findings) =>
    (!keepsSignature || signature === wanted.signature) &&
    counterpartOf(wanted, withoutOthers(findings, wanted, stored)) !== undefined;
}
