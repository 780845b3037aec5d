// Decides how one run counts for a finding, and turns such counts into a rate.

import { hypothesesOf } from '../../../checkers/diagnosis/hypotheses.ts';
import { PANIC } from '../../../checkers/panic.ts';
import { RECOVERY } from '../../../checkers/recovery.ts';
import { RESTART } from '../../../checkers/restart.ts';
import type { Proportion } from '../../base/proportion.ts';
import type { RunResults } from '../../results/run.ts';
import { findingsOfRun } from '../../run/findings/findings.ts';
import { checkerOf, closestTo, type Named, withoutOthers } from '../../run/findings/same-bug.ts';
import { outcomeOfRun } from '../../run/judging/outcome.ts';
import { codedText } from '../../verdict/coded-text.ts';
import { idOf } from '../../verdict/outcome.ts';

/** These checks report a node that is down, and a run without one may have no result for them. */
export const OUTAGES: readonly string[] = [PANIC, RESTART, RECOVERY];

export interface CountedTrial {
  /** `failed`: it has the finding. `passed`: it could have had it. */
  readonly result: 'failed' | 'passed' | 'inconclusive';
  /** Why it is inconclusive. */
  readonly reason: string | null;
}

/** `stored` are the findings of the original run. None of the others counts as the wanted one. */
export function countTrial(
  results: RunResults,
  wanted: Named,
  stored: readonly Named[] = [],
): CountedTrial {
  if (closestTo(wanted, withoutOthers(findingsOfRun(results), wanted, stored), 'narrower'))
    return { result: 'failed', reason: null };
  const reason = obstacleOf(results, wanted);
  return { result: reason === null ? 'passed' : 'inconclusive', reason };
}

function obstacleOf(results: RunResults, wanted: Named): string | null {
  const { violations, otherFindings, gaps, isWhole } = outcomeOfRun(results);
  if (closestTo(wanted, violations, 'possible'))
    return `an anomaly without a clear diagnosis may be ${idOf(wanted)}`;
  const mask = violations.find((other) => mayMask(other, wanted));
  if (mask !== undefined) return `${idOf(mask)} may mask ${idOf(wanted)}`;
  const [open] = [...gaps.map(codedText), ...otherFindings.map(({ text }) => text)];
  if (open !== undefined) return open;
  if (!isWhole) return 'the run ended before its last fault';
  const unfinished = results.scenarios?.find(({ outcome }) => outcome === 'unfinished');
  return unfinished === undefined ? null : `scenario ${unfinished.id} did not finish`;
}

/** A checker may stop at its first anomaly. Only a diagnosis accounts for all of them. */
export function mayMask(other: Named, wanted: Named): boolean {
  if (OUTAGES.includes(checkerOf(other))) return true;
  const areDiagnosed = [other, wanted].every((each) => hypothesesOf(idOf(each)).length > 0);
  return checkerOf(other) === checkerOf(wanted) && !areDiagnosed;
}

export function countOf(
  trials: readonly Pick<CountedTrial, 'result'>[],
  result: CountedTrial['result'],
): number {
  return trials.filter((trial) => trial.result === result).length;
}

/**
 * The rate among the conclusive trials. Without a hit, all trials count, because each was an attempt
 * that did not reproduce the finding.
 */
export function rateOfTrials(trials: readonly Pick<CountedTrial, 'result'>[]): Proportion {
  const hits = countOf(trials, 'failed');
  return { hits, of: hits === 0 ? trials.length : hits + countOf(trials, 'passed') };
}
