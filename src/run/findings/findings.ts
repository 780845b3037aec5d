// The findings of a run: one for each diagnosis, and one for each kind of anomaly without a diagnosis.

import type { Anomaly, CheckResult } from '../../../checkers/checker.ts';
import type { RunResults } from '../../results/run.ts';
import { type Finding, idOf, signaturesOf } from '../../verdict/outcome.ts';
import { withAdvice } from './advice.ts';
import { faultsOfAnomalies } from './finding-faults.ts';
import { violationsOf } from './signature.ts';

type Checked = Pick<RunResults, 'checkers'> &
  Partial<Pick<RunResults, 'faults' | 'advice' | 'causes'>>;

/** Earlier releases also reported these ids under the signature of another checker. */
const FORMER_SIGNATURES: Readonly<Record<string, string>> = {
  'token-regressed': 'mutex/mutual-exclusion',
};

/** In the order of the checkers. Several checkers can have a finding with the same id. */
export function findingsOfRun(results: Checked): readonly Finding[] {
  const { checkers, faults = [], advice = [] } = results;
  return Object.entries(checkers)
    .flatMap(([name, result]) =>
      result.verdict === 'invalid' ? findingsOfResult(name, result, faults) : [],
    )
    .map((finding) => withAdvice(withFormerSignature(finding), advice))
    .map((finding) => {
      const cause = causeText(results, idOf(finding));
      return cause === undefined ? finding : { ...finding, cause };
    });
}

/** The causes of the finding with this id, or of the reason with this code, as one text. */
export function causeText(
  { causes = [] }: Pick<RunResults, 'causes'>,
  id: string,
): string | undefined {
  const texts = causes.flatMap(({ subject, text }) => (subject === id ? text : []));
  return texts.length === 0 ? undefined : texts.join(' ');
}

/** An entry for the former signature still matches, but accepts the finding only beside the others. */
function withFormerSignature(finding: Finding): Finding {
  const former = FORMER_SIGNATURES[idOf(finding)];
  const signatures = signaturesOf(finding);
  if (former === undefined || signatures.includes(former)) return finding;
  return { ...finding, formerIds: [former, ...signatures] };
}

/** The advice for all findings of a run, each sentence once. */
export function adviceOfRun(results: Checked): readonly string[] {
  if (results.advice === undefined) return [];
  return [...new Set(findingsOfRun(results).flatMap(({ advice = [] }) => advice))];
}

/** Each id once, the main finding first. */
export function idsOfRun(results: Checked): readonly string[] {
  return [...new Set(findingsOfRun(results).map(idOf))];
}

function findingsOfResult(
  name: string,
  result: CheckResult & { readonly verdict: 'invalid' },
  records: RunResults['faults'],
): readonly Finding[] {
  const { anomalies, diagnoses = [], unclassified = anomalies } = result;
  const violations = violationsOf({ checkers: { [name]: result } });
  const signatures = violations.map(({ signature }) => signature);
  const broad = (
    all: readonly string[] = signatures,
  ): Pick<Finding, 'signature' | 'signatures'> => ({
    signature: all[0] as string,
    ...(all.length > 1 && { signatures: all }),
  });
  const faultsOf = (some: readonly Anomaly[]): Pick<Finding, 'faultKinds'> =>
    records.length === 0 ? {} : { faultKinds: faultsOfAnomalies(name, some, records) };
  const rest =
    diagnoses.length === 0
      ? violations
      : unclassified.map(({ kind, summary }) => ({ signature: `${name}/${kind}`, summary }));
  return [
    ...diagnoses.map(
      ({ id, title, summary, kinds, alsoFits, formerIds, faultKinds }): Finding => ({
        kind: 'violation',
        ...broad(kinds?.map((kind) => `${name}/${kind}`)),
        id,
        text: `${title}. ${summary}`,
        ...(alsoFits && { alsoFits }),
        ...(formerIds && { formerIds }),
        ...(faultKinds ? { faultKinds } : faultsOf(anomalies)),
      }),
    ),
    ...rest.map(
      ({ signature, summary }): Finding => ({
        kind: 'violation',
        // The diagnosed anomalies can mask another kind, which only the new check reports.
        ...(signatures.includes(signature) ? { signature } : { ...broad(), id: signature }),
        text: summary,
        ...faultsOf(anomalies.filter(({ kind }) => `${name}/${kind}` === signature)),
      }),
    ),
  ];
}
