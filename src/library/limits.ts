// What a check may cost, and checks within that.

import type { CheckBudget, Checker, CheckResult } from '../../checkers/checker.ts';
import { diagnoseResults } from '../../checkers/diagnosis/diagnose.ts';
import { hostMonotonicMs } from '../base/clock.ts';
import type { History } from '../history/types.ts';
import {
  DEFAULT_CHECK_MEMORY_BYTES,
  DEFAULT_CHECK_TIME_MS,
  runCheckers,
} from '../run/judging/run-checkers.ts';

/** Resource limits for each check. If one is exceeded, the result is `unknown`. */
export interface CheckLimits {
  /** The wall-clock time limit, in milliseconds. Default: one minute. */
  readonly timeMsMax?: number;
  /** The memory limit, in bytes. Default: 2 GiB. */
  readonly memoryBytesMax?: number;
  /** Stops the check early; the result is then `unknown`. */
  readonly signal?: AbortSignal;
}

/** Creates a `CheckBudget` from `limits` and the host's monotonic clock. */
export function checkBudget(limits: CheckLimits = {}): CheckBudget {
  return {
    timeMsMax: DEFAULT_CHECK_TIME_MS,
    memoryBytesMax: DEFAULT_CHECK_MEMORY_BYTES,
    ...limits,
    now: hostMonotonicMs,
  };
}

/**
 * Runs each checker within `limits`, and returns the results by checker name, in the given order. A
 * checker that throws gives `unknown` with the reason, and does not affect the others.
 */
export async function judge(
  history: History,
  checkers: readonly Checker[],
  limits: CheckLimits = {},
): Promise<Readonly<Record<string, CheckResult>>> {
  const budget = checkBudget(limits);
  return diagnoseResults(await runCheckers(checkers, history, budget), budget);
}
