// Selects the stored warnings that a run's report lists, and those that its verdict line names.

import type { RunResults, RunWarning } from '../results/run.ts';
import { ANNOUNCED } from '../verdict/limits.ts';

/** Reports show these with their checks and services. */
const SHOWN_ELSEWHERE: readonly RunWarning['code'][] = ['check-warning', 'service-untested'];

export function listedWarnings({ warnings = [] }: RunResults): readonly RunWarning[] {
  return warnings.filter(({ code }) => !SHOWN_ELSEWHERE.includes(code));
}

/** Omits the warnings that were printed as notes during the run. */
export function terminalWarnings(results: RunResults): readonly RunWarning[] {
  return listedWarnings(results).filter(({ code }) => !ANNOUNCED.has(code));
}
