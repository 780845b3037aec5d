// Combines the checkers' results and the run's doubts into one verdict (docs/architecture.md,
// "Inconclusive runs"). A violation stands whatever else went wrong; without one, every doubt
// makes the run `unknown`, never `valid`.

import type { CheckResult, Verdict } from '../../../checkers/checker.ts';
import { countEvents, positionAt, type RecordedHistory } from '../../history/recorded-history.ts';
import type { Op } from '../../history/types.ts';
import type { Doubt, EarlyStop, RunResults } from '../../results/run.ts';
import { checkerName } from '../../system/invariant.ts';

export interface Judged {
  readonly verdict: Verdict;
  readonly doubts: readonly Doubt[];
}

export function judgeRun(
  results: Readonly<Record<string, CheckResult>>,
  doubts: readonly Doubt[],
): Judged {
  const all = Object.entries(results);
  const undecided = all.flatMap(([check, result]): Doubt[] => {
    if (result.verdict !== 'unknown') return [];
    const { reason, cause } = result;
    const text = `checker ${checkerName(check)}: ${reason}`;
    return [{ code: 'checker-undecided', text, check, ...(cause && { causes: [cause] }) }];
  });
  const every = [...doubts, ...undecided];
  if (all.some(([, result]) => result.verdict === 'invalid')) {
    return { verdict: 'invalid', doubts: every };
  }
  return { verdict: every.length > 0 ? 'unknown' : 'valid', doubts: every };
}

/** How many operations of clients were invoked, and what came of them. */
export function countOperations(history: Iterable<Op>): RunResults['operations'] {
  const { invoke, ok, fail, info } = countEvents(history);
  // Some who record transactions keep their completions only.
  return { invoked: Math.max(invoke, ok + fail + info), ok, fail, info };
}

/** Operations per second that clients began in the main phase; null where there was none. */
export function reachedRate(
  history: RecordedHistory,
  phases: RunResults['phasesNs'],
): number | null {
  const { main, liveness, heal } = phases;
  const end = liveness ?? heal;
  if (main === undefined || end === undefined || end <= main) return null;
  const invokedBefore = (time: number): number =>
    countEvents(history, positionAt(history, time)).invoke;
  const begun = invokedBefore(end) - invokedBefore(main);
  return Math.round((begun / ((end - main) / 1e9)) * 10) / 10;
}

/** What a check saw while the run went on, the check of the whole history must confirm. */
export function doubtStop(
  { checker, index }: EarlyStop,
  results: Readonly<Record<string, CheckResult>>,
): readonly Doubt[] {
  // An undecided check has its own reason.
  if ((results[checker]?.verdict ?? 'valid') !== 'valid') return [];
  const text = `the run was stopped at event ${index}, where ${checker} reported a violation that it does not find in the full history: please report this as a bug in Ordeal`;
  return [{ code: 'checkers-disagree', text }];
}
