// Assesses a run that injected one suspected fault at a call or file operation.

import { afterInconclusiveStep } from './attempts.ts';
import type { TrialPolicy } from './policy.ts';
import type { ConfirmingRun, Decision, FaultHistory } from './types.ts';

/** A valid run only clears the suspicion. The fault passes with an exploring run. */
export function assessConfirmation(
  run: ConfirmingRun,
  earlier: FaultHistory,
  policy: TrialPolicy,
): readonly Decision[] {
  const { fault, results } = run;
  if (results.verdict === 'valid') return [];
  if (results.verdict === 'invalid') return [{ kind: 'violated', fault }];
  return afterInconclusiveStep(run, fault, earlier, policy);
}
