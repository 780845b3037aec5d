// The time that remains of a budget.

import type { CheckBudget } from './checker.ts';

/** The time limit for a part of a check that starts now, in milliseconds. */
export function timeLeft({ timeMsMax, deadline, now }: CheckBudget): number {
  if (deadline === undefined) return timeMsMax;
  return Math.max(0, Math.min(timeMsMax, Math.ceil(deadline - now())));
}

export function isPastDeadline({ deadline, now }: Partial<CheckBudget>): boolean {
  return deadline !== undefined && now !== undefined && now() >= deadline;
}

export const OUT_OF_TIME = { verdict: 'unknown', reason: 'the time budget ran out' } as const;
