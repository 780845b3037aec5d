// Checks of a history that does not fit in memory. They read it in windows, and a window holds
// every operation on some of the keys.

import type { RecordedHistory } from '../../src/history/recorded-history.ts';
import type { CheckBudget, Checker, CheckResult } from '../checker.ts';

/** The time and memory limits apply to each window. */
export interface WindowBudget extends CheckBudget {
  /** The size at which a window takes no further keys, in events. */
  readonly windowEvents: number;
  /** A window that needs more events than this is not loaded. */
  readonly eventsMax: number;
}

export interface WindowedCheck {
  /** False if windows can be inconclusive for a well-formed history with short-lived keys. */
  readonly isComplete: boolean;
  /** Rejects with `NeedsWholeHistory` if windows cannot decide. */
  check(history: RecordedHistory, budget: WindowBudget): Promise<CheckResult>;
}

/** The message is the reason. */
export class NeedsWholeHistory extends Error {}

/** After this many invalid or inconclusive windows, the rest of the history is not checked. */
export const FAILED_WINDOWS_MAX = 16;

// The key is the function, so that a checker derived with `{...checker, check}` is never bypassed.
const windowedChecks = new WeakMap<Checker['check'], WindowedCheck>();

/** Declares that `windowed` reaches the same verdicts as `checker`, and returns `checker`. */
export function withWindows(checker: Checker, windowed: WindowedCheck | undefined): Checker {
  if (windowed !== undefined) windowedChecks.set(checker.check, windowed);
  return checker;
}

export function windowedCheckOf({ check }: Checker): WindowedCheck | undefined {
  return windowedChecks.get(check);
}
