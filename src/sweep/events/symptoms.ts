// Chooses and words the violations of a cluster's run.

import type { Diagnosis } from '../../../checkers/checker.ts';
import { hypothesesOf, titleOf } from '../../../checkers/diagnosis/hypotheses.ts';
import type { RunResults } from '../../results/run.ts';
import { findingsOfRun } from '../../run/findings/findings.ts';
import type { Finding } from '../../verdict/outcome.ts';

/** For findings without a diagnosis, by signature. The most specific comes first. */
const SYMPTOMS: readonly (readonly [RegExp, string])[] = [
  [/^panic\/|^recovery\/crashed$/, 'A node crashes'],
  [/^restart\//, 'A node cannot restart'],
  [/\/lost-(element|write|event|append|value)s?$/, 'Acknowledged writes are lost'],
  [/\/nonlinearizable$/, 'Operations are not linearizable'],
  [/\/(mutual-exclusion|overlapping-leases)$/, 'Two clients hold one lock'],
  [/^recovery\/not-recovered$/, 'The cluster or one of its nodes does not recover'],
];

/** These symptoms are often the consequence of another finding, so they do not make a finding the main one. */
const LESSER_SYMPTOMS: typeof SYMPTOMS = [
  [/^node-reads\/read-not-served$/, 'A node serves no reads'],
  [/^liveness\/no-progress$/, 'The healthy nodes make no progress'],
];

/** The diagnosed findings. Without any, one finding, because a bug causes many kinds of anomaly. */
export function mainFindingsOf(results: RunResults): readonly Finding[] {
  const all = findingsOfRun(results);
  const diagnosed = all.filter((each) => diagnosisOf(each, results));
  if (diagnosed.length > 0) return diagnosed;
  const worded = SYMPTOMS.flatMap(([pattern]) =>
    all.filter(({ signature }) => pattern.test(signature)),
  );
  return [...worded, ...all].slice(0, 1);
}

export function diagnosisOf({ id }: Finding, { checkers }: RunResults): Diagnosis | undefined {
  return Object.values(checkers)
    .flatMap((result) => (result.verdict === 'invalid' && result.diagnoses) || [])
    .find((each) => each.id === id);
}

/** The beginning of a title. */
export function symptomOf(finding: Finding, results: RunResults): string {
  const { signature } = finding;
  const diagnosis = diagnosisOf(finding, results);
  if (diagnosis && isOneOfSeveral(diagnosis))
    return titleOf(['write-applied-twice', ...new Set(diagnosis.alsoFits?.flatMap(hypothesesOf))]);
  return (
    diagnosis?.title ??
    [...SYMPTOMS, ...LESSER_SYMPTOMS].find(([pattern]) => pattern.test(signature))?.[1] ??
    `\`${signature}\` fails`
  );
}

/** The sentence below a title. */
export function summaryOf(diagnosis: Diagnosis): string {
  const { summary } = diagnosis;
  if (!isOneOfSeveral(diagnosis)) return summary;
  return `One explanation is that ${summary.charAt(0).toLowerCase()}${summary.slice(1)}`;
}

/** This id only wins as the smallest assumption. A store without retries needs the others. */
function isOneOfSeveral({ id, alsoFits = [] }: Diagnosis): boolean {
  return id === 'write-applied-twice' && alsoFits.length > 0;
}
