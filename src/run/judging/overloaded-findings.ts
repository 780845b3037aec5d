// Withholds the findings that an overloaded host can cause, so that a sweep repeats their scenario alone.

import type { CheckResult } from '../../../checkers/checker.ts';
import { baseName } from '../../../checkers/result-names.ts';
import type { Doubt, RunResults } from '../../results/run.ts';
import { excuseOf, withExcuse } from '../../verdict/excuse.ts';

/** Each says only that something did not happen in time. */
const MISSED_DEADLINES: readonly string[] = [
  'node-reads/read-not-served',
  'recovery/not-recovered',
  'liveness/no-progress',
];

export function isMissedDeadline(signature: string): boolean {
  return MISSED_DEADLINES.includes(signature);
}

/** `overload` is the run's evidence of an overloaded host. Each withheld result becomes a reason for `unknown`. */
export function withoutMissedDeadlines(
  checkers: RunResults['checkers'],
  overload: string | undefined,
): { readonly checkers: RunResults['checkers']; readonly doubts: readonly Doubt[] } {
  if (overload === undefined) return { checkers, doubts: [] };
  const entries = Object.entries(checkers);
  const summaries = entries.map(([name, result]) => missedDeadlinesIn(name, result));
  return {
    checkers: Object.fromEntries(entries.filter((_, index) => summaries[index]?.length === 0)),
    doubts: summaries
      .flat()
      .map((text) => withExcuse({ code: 'no-recovery', text } as const, excuseOf(overload, null))),
  };
}

/** Empty unless the result has nothing else. A diagnosis names a node's error, which no load explains. */
function missedDeadlinesIn(name: string, result: CheckResult): readonly string[] {
  if (result.verdict !== 'invalid' || result.diagnoses?.length) return [];
  const { anomalies } = result;
  const isLate = anomalies.every(({ kind }) => isMissedDeadline(`${baseName(name)}/${kind}`));
  return isLate ? anomalies.map(({ summary }) => summary) : [];
}
