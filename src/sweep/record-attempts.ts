// Stores with a failing run how often the sweep reproduced its findings, for `ordeal verify`.

import { join } from 'node:path';
import { findingsOfRun } from '../run/findings/findings.ts';
import { countTrial, rateOfTrials } from '../search/trials/count-trial.ts';
import { recordRecurrence } from '../search/trials/recurrence.ts';
import { idOf, mergeFindings } from '../verdict/outcome.ts';
import type { FinishedRun } from './sweep-runs.ts';

/** `attempts` repeated the run's likely cause. So did `passes` further runs, which were valid. */
export function recordAttempts(
  directory: string,
  { name, results }: FinishedRun,
  attempts: readonly FinishedRun[],
  passes = 0,
): void {
  const findings = mergeFindings(findingsOfRun(results));
  const passed = Array.from({ length: passes }, () => ({ result: 'passed' as const }));
  for (const finding of findings) {
    const trials = attempts.map((each) => countTrial(each.results, finding, findings));
    const rate = rateOfTrials([...trials, ...passed]);
    recordRecurrence(join(directory, name), { id: idOf(finding), source: 'sweep', ...rate });
  }
}
