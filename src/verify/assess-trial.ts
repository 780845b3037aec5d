// Decides whether one trial shows a finding, counts against it, or is inconclusive.

import { hypothesesOf } from '../../checkers/diagnosis/hypotheses.ts';
import { PANIC } from '../../checkers/panic.ts';
import { RECOVERY } from '../../checkers/recovery.ts';
import { RESTART } from '../../checkers/restart.ts';
import { mayHideViolation } from '../run/distortions.ts';
import { findingsShow, showsFinding } from '../run/findings.ts';
import { outcomeOfRun } from '../run/outcome.ts';
import type { RunResults } from '../run/types.ts';
import type { Trial } from '../search/trials/run-trials.ts';
import { wasOverloaded } from '../verdict/assess/causes.ts';
import type { Policy } from '../verdict/gate.ts';
import { gateFindings, matches } from '../verdict/known.ts';
import { type Finding, idOf, mergeRepeated, type Outcome, PASSED } from '../verdict/outcome.ts';
import { wasInterrupted } from '../verdict/run-facts.ts';
import { premisesOf } from './premises.ts';
import type { AssessedTrial, Reproduction } from './types.ts';

/** These checks report a node that is down, and a run without one may have no result for them. */
const OUTAGES: readonly string[] = [PANIC, RESTART, RECOVERY];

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
  if (showsFinding(results, reproduction.finding) === 'yes')
    return { result: 'failed', reason: null, directory, outcome, isCancelled };
  const reason = obstacleOf(results, whole, reproduction);
  return { result: reason === null ? 'passed' : 'inconclusive', reason, directory, outcome };
}

/**
 * An accepted violation that may be the finding in another form: its diagnosis fits both, or it can
 * mask the finding and has the same entry. Further trials cannot show that it was something else.
 */
export function acceptedLookalike(
  trials: readonly AssessedTrial[],
  wanted: Reproduction['finding'],
  { known, today }: Policy,
): Finding | undefined {
  const finding: Finding = { ...wanted, kind: 'violation', text: '' };
  const violations = trials.flatMap(({ outcome }) => outcome.violations);
  return gateFindings(violations, known, today).find((other) => {
    if (!other.isAccepted || other.known === null) return false;
    if (findingsShow([other], wanted) === 'maybe') return true;
    return mayMask(other, wanted) && matches(other.known, finding);
  });
}

function obstacleOf(
  results: RunResults,
  { violations, otherFindings, gaps, isWhole }: Outcome,
  { finding, premises, spec }: Reproduction,
): string | null {
  if (showsFinding(results, finding) === 'maybe')
    return `an anomaly without a clear diagnosis may be ${idOf(finding)}`;
  const mask = violations.find((other) => mayMask(other, finding));
  if (mask !== undefined) return `${idOf(mask)} may mask ${idOf(finding)}`;
  const [open] = [...gaps, ...otherFindings];
  if (open !== undefined) return open.text;
  if (!isWhole) return 'the run ended before its last fault';
  const check = checkOf(finding);
  if (!OUTAGES.includes(check) && !Object.hasOwn(results.checkers, check))
    return `the check ${check} did not run`;
  const unfinished = results.scenarios?.find(({ outcome }) => outcome === 'unfinished');
  if (unfinished !== undefined) return `scenario ${unfinished.id} did not finish`;
  const occurred = premisesOf(spec.plan ?? [], results);
  const missing = premises.find((premise) => !occurred.includes(premise));
  return missing === undefined ? null : `the ${missing} did not occur`;
}

/** A checker may stop at its first anomaly. Only a diagnosis accounts for all of them. */
function mayMask(other: Finding, wanted: Reproduction['finding']): boolean {
  if (OUTAGES.includes(checkOf(other))) return true;
  const areDiagnosed = [other, wanted].every((each) => hypothesesOf(idOf(each)).length > 0);
  return checkOf(other) === checkOf(wanted) && !areDiagnosed;
}

function checkOf({ signature }: Reproduction['finding']): string {
  return signature.split('/', 1)[0] as string;
}
