// Runs one regression test for a sweep or a campaign.

import { trialJobs } from '../search/trials/run-trials.ts';
import { preparePerform, type TrialPlace } from './perform-trial.ts';
import { type RepeatOptions, repeatFinding } from './repeat-finding.ts';
import type { Regression, Verification } from './types.ts';

export async function runRegression(
  regression: Regression,
  options: TrialPlace & Pick<RepeatOptions, 'signal' | 'jobs' | 'budgetMs' | 'onTrial'>,
): Promise<Verification> {
  const { name, spec, trials: needed } = regression;
  const label = `regression test ${name}`;
  const perform = await preparePerform(spec, label, options);
  const jobs = trialJobs(spec, options.jobs);
  const verification = await repeatFinding(regression, { ...options, perform, needed, jobs });
  const { outcome } = verification;
  const gaps = outcome.gaps.map((gap) => ({ ...gap, text: `${label}: ${gap.text}` }));
  // One plan leaves most of a system untested, which is no limit of the gate that runs it.
  return { ...verification, outcome: { ...outcome, gaps, limits: [] } };
}
