// Runs one regression test for a sweep or a campaign.

import { findingsShow } from '../run/findings.ts';
import { trialJobs } from '../search/trials/run-trials.ts';
import { idOf, type Outcome } from '../verdict/outcome.ts';
import { preparePerform, type TrialPlace } from './perform-trial.ts';
import { type RepeatOptions, repeatFinding } from './repeat-finding.ts';
import type { Regression, Verification } from './types.ts';

export interface RegressionLimit {
  readonly code: 'regression-ambiguous';
  readonly subject: string;
  readonly text: string;
}

export interface RegressionResult extends Verification {
  readonly outcome: Omit<Outcome, 'limits'> & { readonly limits: readonly RegressionLimit[] };
}

export async function runRegression(
  regression: Regression,
  options: TrialPlace & Pick<RepeatOptions, 'signal' | 'jobs' | 'meter' | 'budgetMs' | 'onTrial'>,
): Promise<RegressionResult> {
  const { name, spec, trials: needed } = regression;
  const label = `regression test ${name}`;
  const perform = await preparePerform(spec, label, options);
  const jobs = trialJobs(spec, options.jobs);
  const verification = await repeatFinding(regression, { ...options, perform, needed, jobs });
  const { outcome } = verification;
  const gaps = outcome.gaps.map((gap) => ({ ...gap, text: `${label}: ${gap.text}` }));
  // The trials' limits are dropped: one plan leaves most of a system untested, but a gate does not.
  const limits = ambiguitiesOf(regression, verification);
  return { ...verification, outcome: { ...outcome, gaps, limits } };
}

/**
 * Other trials replace one whose violation may be the returned bug, so the test can still reach its
 * number of passes. That violation fails the gate unless it is accepted, and then only this limit
 * shows that the test is undecided. A gap would fail the gate in spite of the entry.
 */
export function ambiguitiesOf(
  { name, finding }: Pick<Regression, 'name' | 'finding'>,
  { answer, outcome }: Verification,
): readonly RegressionLimit[] {
  const other = outcome.violations.find((each) => findingsShow([each], finding) === 'maybe');
  if (answer !== 'gone' || other === undefined) return [];
  const text = `the regression test ${name} is inconclusive: ${idOf(other)} occurred, and may be another form of ${idOf(finding)}`;
  return [{ code: 'regression-ambiguous', subject: name, text }];
}
