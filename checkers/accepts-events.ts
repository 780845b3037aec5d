// Lets a checker receive a packed history instead of an array. The mark is on the function, not on
// the checker, so a wrapper such as `{ ...checker, check }` does not inherit it.

import { type Events, opsOf } from '../src/history/events.ts';
import type { CheckBudget, Checker, CheckResult } from './checker.ts';

type EventsCheck = (events: Events, budget: CheckBudget) => CheckResult | Promise<CheckResult>;

const marked = new WeakSet<Checker['check']>();

/** Marks a `check` function that needs no array. */
export function acceptsEvents(check: EventsCheck): EventsCheck {
  marked.add(check);
  return check;
}

export function needsArray({ check }: Checker): boolean {
  return !marked.has(check);
}

/** Runs a checker. The events are built as an array unless the checker accepts them as they are. */
export function checkEvents(
  checker: Checker,
  events: Events,
  budget: CheckBudget,
): CheckResult | Promise<CheckResult> {
  if (needsArray(checker)) return checker.check(opsOf(events), budget);
  return (checker.check as EventsCheck)(events, budget);
}
