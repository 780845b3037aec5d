// Copies the warnings in the statistics of checks to the run's warnings, which reporters read.

import type { CheckResult } from '../../checkers/checker.ts';
import { objectIn } from '../base/json.ts';
import type { RunResults, RunWarning } from '../results/run.ts';

export function warningsOfCheck(name: string, { statistics }: CheckResult): readonly RunWarning[] {
  const { warnings } = objectIn(statistics);
  return (Array.isArray(warnings) ? warnings : [])
    .filter((text) => typeof text === 'string')
    .map((text) => ({ code: 'check-warning', text: `${name}: ${text}` }));
}

/** Replaces those of an earlier check of the same run. */
export function withCheckWarnings(results: RunResults): RunResults {
  const { warnings: earlier = [], ...rest } = results;
  const warnings = [
    ...earlier.filter(({ code }) => code !== 'check-warning'),
    ...Object.entries(results.checkers).flatMap(([name, result]) => warningsOfCheck(name, result)),
  ];
  return warnings.length === 0 ? rest : { ...results, warnings };
}
