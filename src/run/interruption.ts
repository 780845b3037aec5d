// What an interrupted run can show, and the error with which it ends.

import type { CheckResult, UndecidedCause } from '../../checkers/checker.ts';
import { InterruptedError } from '../base/errors.ts';
import { count } from '../base/text.ts';
import { violationsOf } from './signature.ts';
import type { Doubt, RunOutcome, RunResults } from './types.ts';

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

export function wasInterrupted({ doubts }: Pick<RunResults, 'doubts'>): boolean {
  return doubts.some(({ code }) => code === 'interrupted');
}

/** Whether the user or a failure of the harness ended the run. */
export function wasCutShort(results: Pick<RunResults, 'doubts'>): boolean {
  return wasInterrupted(results) || results.doubts.some(({ endedRun }) => endedRun);
}

/** The failures that end a run at once, if it is still in progress. */
export const ABORTING: readonly Doubt['code'][] = [
  'engine-lost',
  'disk-full',
  'record-lost',
  'node-stuck',
];

/** Whether the run was cut short, or a failure prevented some of its final reads. */
export function endedEarly(results: Pick<RunResults, 'doubts' | 'faults' | 'phasesNs'>): boolean {
  const isDown = results.faults.some(({ recovery }) => recovery?.outcome === 'not-recovered');
  const hasFailed = results.doubts.some(
    ({ code }) => code === 'no-recovery' || ABORTING.includes(code),
  );
  const lacksReads =
    results.phasesNs.final === undefined ||
    results.doubts.some(({ code }) => code === 'final-reads-failed');
  return wasCutShort(results) || ((isDown || hasFailed) && lacksReads);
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
