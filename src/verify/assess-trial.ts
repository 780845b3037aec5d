// Counts one trial of a verification. A pass also needs the check and the premises of the failing run.

import { scenarioOf } from '../../nemeses/index.ts';
import type { RunResults } from '../results/run.ts';
import { checkerOf } from '../run/findings/same-bug.ts';
import { asksForLiveness } from '../run/judging/judge.ts';
import { outcomeOfRun } from '../run/judging/outcome.ts';
import type { FaultPlan } from '../runtime/faults.ts';
import { countTrial, OUTAGES } from '../search/trials/count-trial.ts';
import type { Trial } from '../search/trials/run-trials.ts';
import { overloadedRecoveryOf, wasOverloaded } from '../verdict/assess/causes.ts';
import { mayHideViolation } from '../verdict/distortion.ts';
import { mergeRepeated, PASSED } from '../verdict/outcome.ts';
import { wasInterrupted } from '../verdict/run-facts.ts';
import { premisesOf } from './premises.ts';
import type { AssessedTrial, Reproduction } from './types.ts';

export function assessTrial(trial: Trial, reproduction: Reproduction): AssessedTrial {
  if (trial.error !== undefined) {
    const reason = trial.error.message;
    return { result: 'inconclusive', reason, directory: null, outcome: PASSED };
  }
  const { results, directory } = trial;
  const isCancelled = wasInterrupted(results);
  const whole = outcomeOfRun(results);
  // As in a sweep, another run replaces one that tested too little, but not one whose system misbehaved.
  const isReplaceable = wasOverloaded(results) || isCancelled;
  const kept = mayHideViolation(results) ? whole : mergeRepeated(whole, PASSED);
  const gaps = isReplaceable ? [] : kept.gaps;
  const { violations, otherFindings, limits } = whole;
  const outcome = { ...PASSED, violations, otherFindings, limits, gaps };
  const counted = countTrial(results, reproduction.finding);
  const recovery = overloadedRecoveryOf(results);
  const facts = { directory, outcome, ...(recovery && { failedRecovery: recovery.text }) };
  if (counted.result === 'failed') return { ...counted, ...facts, isCancelled };
  const reason = counted.reason ?? missingIn(results, reproduction);
  return { result: reason === null ? 'passed' : 'inconclusive', reason, ...facts };
}

function missingIn(results: RunResults, { finding, premises, spec }: Reproduction): string | null {
  const check = checkerOf(finding);
  const plan = spec.plan ?? [];
  const hasRun =
    OUTAGES.includes(check) ||
    Object.hasOwn(results.checkers, check) ||
    (check === 'liveness' && !asksForLiveness(spec) && hasChurnShownProgress(plan, results));
  if (!hasRun) return `the check ${check} did not run`;
  const occurred = premisesOf(plan, results);
  const missing = premises.find((premise) => !occurred.includes(premise));
  return missing === undefined ? null : `the ${missing} did not occur`;
}

/**
 * Churn has a liveness result only if it fails. A round without `progress` fails only if its election
 * does not come, so elections are the evidence for a plan that has only such rounds.
 */
function hasChurnShownProgress(plan: FaultPlan, { scenarios = [] }: RunResults): boolean {
  const needsService = plan
    .flatMap((fault) => scenarioOf(fault)?.steps ?? [])
    .some((step) => 'round' in step && step.round.progress);
  return scenarios.some(
    ({ churn }) =>
      churn?.requiresProgress === true && churn.served + (needsService ? 0 : churn.elections) > 0,
  );
}
