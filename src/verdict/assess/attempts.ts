// Decides whether a fault gets another attempt.

import { sweepGap } from './gaps.ts';
import type { TrialPolicy } from './policy.ts';
import { isReplaceable } from './replacement.ts';
import type { ConfirmingRun, Decision, ExploringRun, FaultHistory, SweepGap } from './types.ts';
import { whyInconclusive } from './unanswered.ts';

/** One inconclusive run of a single fault may be chance, but a second one is unlikely to be. */
const INCONCLUSIVE_MAX = 2;

export function afterInconclusive(
  fault: string,
  gaps: readonly SweepGap[],
  earlier: FaultHistory,
): Decision {
  return earlier(fault).retries('inconclusive') + 1 < INCONCLUSIVE_MAX
    ? { kind: 'retry', fault, cause: 'inconclusive' }
    : { kind: 'inconclusive', fault, gaps };
}

/** A fault at a call or file operation is repeated only if that can replace all reasons of its run. */
export function afterInconclusiveStep(
  run: ConfirmingRun | ExploringRun,
  fault: string,
  earlier: FaultHistory,
  policy: TrialPolicy,
): readonly Decision[] {
  const { results, isLast } = run;
  const gaps = whyInconclusive(run);
  return !isLast && results.doubts.every((doubt) => isReplaceable(doubt, results, policy))
    ? [{ kind: 'suspect', fault }, afterInconclusive(fault, gaps, earlier)]
    : [{ kind: 'inconclusive', fault, gaps }];
}

/** Missing its point does not clear a suspect, which becomes inconclusive with the text `ifSuspect`. */
export function afterMiss(
  fault: string,
  earlier: FaultHistory,
  missesMax: number,
  ifSuspect: string,
): Decision {
  const { retries, isSuspect } = earlier(fault);
  if (retries('missed') + 1 < missesMax) return { kind: 'retry', fault, cause: 'missed' };
  return isSuspect
    ? { kind: 'inconclusive', fault, gaps: [sweepGap(ifSuspect)] }
    : { kind: 'not-reached', fault };
}

/** For a fault that has nothing to act on. One that the user has requested must not be left out. */
export function afterImpossible(fault: string, text: string, isRequested: boolean): Decision {
  return isRequested
    ? { kind: 'inconclusive', fault, gaps: [sweepGap(text)] }
    : { kind: 'skip', fault, text };
}
