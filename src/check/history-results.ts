// Assembles the results of a history that is checked outside a run.

import type { CheckResult } from '../../checkers/checker.ts';
import type { Op } from '../history/types.ts';
import { trafficResults } from '../run/traffic.ts';
import type { Doubt, FaultRecord, RunResults } from '../run/types.ts';
import { countOperations, judgeRun } from '../run/verdict.ts';

/** What a history by itself shows. Nothing is known of faults. */
export function resultsOfHistory(
  checkers: Readonly<Record<string, CheckResult>>,
  history: Iterable<Op>,
  doubts: readonly Doubt[],
): RunResults {
  return assemble(checkers, doubts, history, [], null);
}

/** The results of a check that was abandoned. No operations are counted. */
export function inconclusiveResults(reason: string): RunResults {
  return resultsOfHistory({}, [], [{ code: 'checker-undecided', text: reason }]);
}

/** Keeps the measurements in `before`, the stored results of the run. */
export function assemble(
  checkers: Readonly<Record<string, CheckResult>>,
  allDoubts: readonly Doubt[],
  history: Iterable<Op>,
  faults: readonly FaultRecord[],
  before: RunResults | null,
): RunResults {
  const { verdict, doubts } = judgeRun(checkers, allDoubts);
  const operations = countOperations(history);
  return {
    verdict,
    checkers,
    doubts,
    faults,
    operations,
    ...trafficResults(before?.messages ?? null, operations),
    reachedRate: before?.reachedRate ?? null,
    ...(before?.outsidePromise === undefined ? {} : { outsidePromise: before.outsidePromise }),
    ...(before?.services === undefined ? {} : { services: before.services }),
    ...(before?.failovers === undefined ? {} : { failovers: before.failovers }),
    nodes: before?.nodes ?? {},
    durationsMs: before?.durationsMs ?? {},
    phasesNs: before?.phasesNs ?? {},
    liveness: before?.liveness ?? null,
    stopped: before?.stopped ?? null,
  };
}
