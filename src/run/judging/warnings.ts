// Adds warnings to a run's results, from which they reach every reporter.

import { messageOf } from '../../base/errors.ts';
import type { Doubt, RunResults, RunWarning } from '../../results/run.ts';
import { ANNOUNCED } from '../../verdict/limits.ts';
import type { Shortfall } from '../../verdict/untested/shortfall.ts';
import { sortWarnings } from '../../verdict/weight.ts';
import type { RunDependencies } from '../dependencies.ts';
import { RunFile, writeRunFile } from '../stored/stored-run.ts';
import type { RunObserver, RunOutcome } from '../types.ts';

export interface WarnedRun {
  readonly warnings: RunWarning[];
  readonly dependencies: RunDependencies;
}

/** Ignores a repeated warning. */
export function warn({ warnings, dependencies }: WarnedRun, warning: RunWarning): void {
  if (warnings.some(({ text }) => text === warning.text)) return;
  warnings.push(warning);
  if (ANNOUNCED.has(warning.code)) dependencies.observer.warning?.(warning.text);
}

export function noteShortfall(
  run: WarnedRun & { readonly doubts: Doubt[] },
  { doubts, warnings }: Shortfall,
): void {
  run.doubts.push(...doubts);
  for (const warning of warnings) warn(run, warning);
}

export function withWarnings(results: RunResults, added: readonly RunWarning[]): RunResults {
  if (added.length === 0) return results;
  return { ...results, warnings: sortWarnings([...(results.warnings ?? []), ...added]) };
}

/** Replaces the results of a finished run. Never throws, so that it cannot hide the verdict. */
export function updateResults(
  outcome: RunOutcome,
  results: RunResults,
  observer: RunObserver | undefined,
): RunOutcome {
  if (results === outcome.results) return outcome;
  try {
    if (outcome.directory !== '') writeRunFile(outcome.directory, RunFile.results, results);
    return { ...outcome, results };
  } catch (error) {
    const text = `the results of the run could not be updated: ${messageOf(error)}`;
    observer?.warning?.(text);
    return { ...outcome, results: withWarnings(results, [{ code: 'not-saved', text }]) };
  }
}
