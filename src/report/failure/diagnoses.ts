// The diagnoses of a run as reports show them: each id once, and the anomalies that none explains.

import type { Anomaly, CheckResult, Diagnosis } from '../../../checkers/checker.ts';
import { groupBy } from '../../../checkers/group-by.ts';
import { baseName } from '../../../checkers/result-names.ts';
import { count, sentenceList } from '../../base/text.ts';
import type { RunResults } from '../../results/run.ts';
import { type Violation, violationsOf } from '../../run/findings/signature.ts';
import type { Finding } from './anomaly-details.ts';

type Checked = Pick<RunResults, 'checkers'>;

export interface DiagnosedFinding extends Finding {
  readonly diagnosis: Diagnosis;
}

/** The checker whose guarantee a diagnosis violates. `mutex` also detects these tokens. */
const LEADING_CHECKERS: Readonly<Record<string, string>> = { 'token-regressed': 'fencing' };

export function leadsDiagnosis(checker: string, id: string): boolean {
  return baseName(checker) === LEADING_CHECKERS[id];
}

/** The `anomaly` of each holds the evidence of its diagnosis. */
export function diagnosedFindings({ checkers }: Checked): readonly DiagnosedFinding[] {
  const all = Object.entries(checkers).flatMap(([checker, result]) =>
    result.verdict === 'invalid'
      ? (result.diagnoses ?? []).map((diagnosis) => ({
          checker,
          anomaly: evidenceOf(diagnosis, result.anomalies),
          diagnosis,
        }))
      : [],
  );
  return [...groupBy(all, ({ diagnosis }) => diagnosis.id)].map(([id, same]) => {
    const leading = same.find(({ checker }) => leadsDiagnosis(checker, id));
    const first = leading ?? (same[0] as DiagnosedFinding);
    // Checkers of one history see the same occurrences, so a sum would count them twice.
    const most = Math.max(...same.map(({ diagnosis }) => diagnosis.count));
    const alsoFits = [...new Set(same.flatMap(({ diagnosis }) => diagnosis.alsoFits ?? []))];
    return { ...first, diagnosis: { ...first.diagnosis, count: most, alsoFits } };
  });
}

/** A node's failure has no operations. Its time and last log lines are in the checker's anomaly. */
function evidenceOf(
  { id, summary, key, ops, kinds }: Diagnosis,
  anomalies: readonly Anomaly[],
): Anomaly {
  const own = ops.length > 0 ? [] : anomalies.filter(({ kind }) => kinds?.includes(kind) ?? true);
  return own[0] ?? { kind: id, summary, ops, ...(key !== undefined && { key }) };
}

export function isDiagnosed(result: CheckResult | undefined): boolean {
  return result?.verdict === 'invalid' && (result.diagnoses ?? []).length > 0;
}

/** One for each kind of anomaly that no diagnosis explains. */
export function unclassifiedOf({ checkers }: Checked): readonly Violation[] {
  return Object.entries(checkers).flatMap(([name, result]) =>
    result.verdict === 'invalid' && isDiagnosed(result) && result.unclassified !== undefined
      ? result.unclassified.map(({ kind, summary }) => ({ signature: `${name}/${kind}`, summary }))
      : violationsOf({ checkers: { [name]: result } }),
  );
}

/** `3 occurrences; some also fit lost-write`. */
export function occurrencesText({ count: times, alsoFits = [] }: Omit<Diagnosis, 'ops'>): string {
  const others = alsoFits.length === 0 ? '' : `; some also fit ${sentenceList(alsoFits)}`;
  return count(times, 'occurrence') + others;
}

/** The first diagnosis and the other ids, on one line. Null without a diagnosis. */
export function diagnosisSummary(results: Checked): string | null {
  const [first, ...others] = diagnosedFindings(results).map(({ diagnosis }) => diagnosis);
  if (first === undefined) return null;
  const ids = [
    ...others.map(({ id }) => id),
    ...unclassifiedOf(results).map(({ signature }) => signature),
  ];
  return `${first.id}: ${first.title}${ids.length === 0 ? '' : `; also ${ids.join(', ')}`}`;
}
