// Runs checkers over a history. A checker that crashes or finds no answer gives `unknown`; it never
// takes the others down with it.

import { checkEvents } from '../../../checkers/accepts-events.ts';
import type { CheckBudget, Checker, CheckResult } from '../../../checkers/checker.ts';
import { claimName } from '../../../checkers/result-names.ts';
import { isPastDeadline, OUT_OF_TIME, timeLeft } from '../../../checkers/time-left.ts';
import { messageOf } from '../../base/errors.ts';
import type { Events } from '../../history/events.ts';

/** Past these a check is `unknown`. */
export const DEFAULT_CHECK_TIME_MS = 60_000;
export const DEFAULT_CHECK_MEMORY_BYTES = 2 * 1024 ** 3;

/** The part of the time before a deadline in which every checker gets a first attempt. */
const FIRST_ROUND_SHARE = 0.2;

export type CheckResults = Record<string, CheckResult>;

export interface CheckersBudget extends CheckBudget {
  /** Receives the results so far before another checker starts, if one of them is `invalid`. */
  readonly onViolation?: ((results: CheckResults) => Promise<void>) | undefined;
}

/**
 * Results by the checker's name, in the order given. A repeated name gets a number.
 *
 * The checkers share the time until `deadline`, if there is one. Each gets a short first attempt, so
 * that a slow one cannot starve the others. Those that need longer then divide the rest.
 */
export async function runCheckers(
  checkers: readonly Checker[],
  history: Events,
  { onViolation, ...budget }: CheckersBudget,
): Promise<CheckResults> {
  const taken = new Set<string>();
  const queue = checkers.map((checker) => ({ checker, name: claimName(checker.name, taken) }));
  const results = new Map<string, CheckResult>(queue.map(({ name }) => [name, OUT_OF_TIME]));
  let isInvalid = false;
  for (const [turn, { checker, name }] of queue.entries()) {
    if (isPastDeadline(budget)) break;
    if (isInvalid) await onViolation?.(Object.fromEntries(results));
    const unfinished = queue.length - turn;
    const isShort = turn < checkers.length && unfinished > 1;
    const own = shareOf(budget, isShort ? FIRST_ROUND_SHARE / checkers.length : 1 / unfinished);
    const result = await runChecker(checker, history, own);
    results.set(name, result);
    isInvalid ||= result.verdict === 'invalid';
    if (isShort && result.verdict === 'unknown' && isPastDeadline(own))
      queue.push({ checker, name });
  }
  return Object.fromEntries(results);
}

function shareOf(budget: CheckBudget, share: number): CheckBudget {
  if (budget.deadline === undefined) return budget;
  const timeMsMax = Math.ceil(timeLeft(budget) * share);
  return { ...budget, timeMsMax, deadline: budget.now() + timeMsMax };
}

async function runChecker(
  checker: Checker,
  history: Events,
  budget: CheckBudget,
): Promise<CheckResult> {
  try {
    return await checkEvents(checker, history, budget);
  } catch (error) {
    return { verdict: 'unknown', reason: `the checker crashed: ${messageOf(error)}` };
  }
}
