// Turns what a check may throw on purpose into a verdict of `unknown` with a reason.

import { MALFORMED_OPERATION } from '../checker.ts';
import type { Findings } from './findings.ts';
import { Stopped } from './limit.ts';
import { MalformedHistory, TooLarge, Unsupported } from './malformed.ts';
import { type Demands, type TransactionReport, undecided } from './report.ts';

/** Runs a step that adds to `findings`. Once they show a violation, a limit ends only the step. */
export function keepingViolations<Result>(
  findings: Findings,
  { forbidden }: Demands,
  step: () => Result,
): Result | undefined {
  try {
    return step();
  } catch (error) {
    const isLimit = error instanceof Stopped || error instanceof TooLarge;
    if (isLimit && findings.hasAny(forbidden)) return undefined;
    throw error;
  }
}

/** Runs a check: a malformed history or a spent budget makes it `unknown`, with the reason. */
export function guarded(check: () => TransactionReport): TransactionReport {
  try {
    return check();
  } catch (error) {
    if (error instanceof MalformedHistory) {
      return undecided(error.message, { [MALFORMED_OPERATION]: error.index });
    }
    if (error instanceof Stopped || error instanceof TooLarge || error instanceof Unsupported)
      return undecided(error.message);
    throw error;
  }
}
