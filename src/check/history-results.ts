// Assembles the results of a history that is checked outside a run.

import type { CheckResult } from '../../checkers/checker.ts';
import type { Op } from '../history/types.ts';
import type { Doubt, RunResults, RunWarning } from '../results/run.ts';
import type { Measurements } from '../run/judging/judge.ts';
import { countOperations, judgeRun } from '../run/judging/verdict.ts';
import { sortRunResults } from '../verdict/weight.ts';

export const NO_MEASUREMENTS: Omit<Measurements, 'doubts'> = {
  faults: [],
  nodes: {},
  durationsMs: {},
  phasesNs: {},
  liveness: null,
  stopped: null,
};

/** What a history by itself shows. Nothing is known of faults. */
export function resultsOfHistory(
  checkers: Readonly<Record<string, CheckResult>>,
  history: Iterable<Op>,
  doubts: readonly Doubt[],
  warnings: readonly RunWarning[] = [],
): RunResults {
  return sortRunResults({
    ...judgeRun(checkers, doubts),
    checkers,
    operations: countOperations(history),
    reachedRate: null,
    ...NO_MEASUREMENTS,
    ...(warnings.length > 0 && { warnings }),
  });
}

/** The results of a check that was abandoned. No operations are counted. */
export function inconclusiveResults(reason: string): RunResults {
  return resultsOfHistory({}, [], [{ code: 'checker-undecided', text: reason }]);
}
