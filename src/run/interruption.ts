// What an interrupted run can show, and the error with which it ends.

import type { CheckResult, UndecidedCause } from '../../checkers/checker.ts';
import { InterruptedError } from '../base/errors.ts';
import { count } from '../base/text.ts';
import { violationsOf } from './findings/signature.ts';
import type { RunOutcome } from './types.ts';

export class InterruptedRunError extends InterruptedError {
  readonly outcome: RunOutcome;

  constructor(outcome: RunOutcome, events: number) {
    const { directory, results } = outcome;
    const [first] = violationsOf(results);
    const found = first === undefined ? '' : `; found ${first.signature}: ${first.summary}`;
    super({
      message: `interrupted after ${count(events, 'event')}${found}`,
      ...(directory === '' ? {} : { hint: `the partial run is in ${directory}` }),
    });
    this.outcome = outcome;
  }
}

/** For `catch`: a violation outranks the interruption. Rethrows any other error. */
export function invalidOutcomeOf(error: unknown): RunOutcome {
  if (error instanceof InterruptedRunError && error.outcome.results.verdict === 'invalid') {
    return error.outcome;
  }
  throw error;
}

/** Turns a violation that the rest of the run might have resolved into `unknown`. */
export function unconfirmed(
  result: CheckResult,
  why = 'the run ended early',
  cause?: UndecidedCause,
): CheckResult {
  if (result.verdict !== 'invalid') return result;
  const { anomalies, ...rest } = result;
  const reason = `${why}, so this is not confirmed: ${anomalies[0]?.summary}`;
  return { ...rest, verdict: 'unknown', reason, ...(cause && { cause }) };
}
