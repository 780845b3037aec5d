// The two limits of a check. The budget is a time, shared by all steps. An allowance counts the work
// of an optional step, so that its result is the same on every machine.

import type { CheckBudget } from '../checker.ts';
import type { TransactionTable } from './transactions.ts';

/** Throws `Stopped` at the limit. `work` is roughly the number of nodes and edges to be visited. */
export type Pulse = (work?: number) => void;

export class Stopped extends Error {}

/** The allowance is used up, but the budget is not. */
export class OverAllowance extends Stopped {}

/** Up to this size, it is affordable to search for models that the verdict does not need. */
const SHORT_TRANSACTIONS_MAX = 2_000;

/** In a long history, the work that the verdict does not need is proportional to its size. */
export function isLong({ count }: Pick<TransactionTable, 'count'>): boolean {
  return count > SHORT_TRANSACTIONS_MAX;
}

/** Counted work between two readings of the clock. */
const WORK_PER_POLL = 10_000;

/** Starts the budget. */
export function pulseOf(budget: CheckBudget | undefined): Pulse {
  if (budget === undefined) return () => undefined;
  const until = budget.now() + budget.timeMsMax;
  let unpolled = 0;
  let stop: Stopped | undefined;
  return (work = WORK_PER_POLL) => {
    unpolled += work;
    if (stop === undefined && unpolled >= WORK_PER_POLL) {
      unpolled = 0;
      if (budget.signal?.aborted === true) stop = new Stopped('the check was stopped');
      else if (budget.now() > until)
        stop = new Stopped(`the check timed out after ${budget.timeMsMax} ms`);
    }
    if (stop !== undefined) throw stop;
  };
}

/** A pulse that also stops after `allowance` units of work. */
export function withAllowance(pulse: Pulse, allowance: number): Pulse {
  let left = allowance;
  return (work) => {
    left -= work ?? 0;
    if (left < 0) throw new OverAllowance('too costly to rank; select one with --consistency');
    pulse(work);
  };
}

/** The result of a step, or the error that stopped it. */
export function attempt<Result>(step: () => Result): Result | Stopped {
  try {
    return step();
  } catch (error) {
    if (error instanceof Stopped) return error;
    throw error;
  }
}

export function isOver(pulse: Pulse, work?: number): boolean {
  return attempt(() => pulse(work)) instanceof Stopped;
}
