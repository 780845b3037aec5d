// Decides whether a fault gets another attempt. These rules are the same for every kind of point.

import type { SweepGap } from '../../sweep/types.ts';
import { sweepGap } from './gaps.ts';
import type { TrialPolicy } from './policy.ts';
import type { Decision, FaultHistory } from './types.ts';

export function afterInconclusive(
  fault: string,
  gaps: readonly SweepGap[],
  earlier: FaultHistory,
  policy: TrialPolicy,
): Decision {
  return earlier(fault).retries('inconclusive') + 1 < policy.inconclusiveMax
    ? { kind: 'retry', fault, cause: 'inconclusive' }
    : { kind: 'inconclusive', fault, gaps };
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
