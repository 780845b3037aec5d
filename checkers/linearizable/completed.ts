// A history in which nothing succeeded has a linearization, the empty one, and shows nothing. Who
// asks about a recorded history wants to hear that, and not `valid`.

import { OUTCOME_OK, OUTCOME_REFUSED } from '../../src/history/columns.ts';
import { type EventsOrColumns, isColumns } from '../../src/history/event-columns.ts';
import { isRefusal } from '../../src/history/refusal.ts';
import type { CheckOptions, LinearizabilityResult } from './check.ts';
import type { Model } from './model.ts';

/** The result, or `unknown` where it is `valid` for want of anything that could be wrong. */
export function unlessNothingCompleted<State>(
  result: LinearizabilityResult,
  history: EventsOrColumns,
  model: Model<State>,
  { allowEmpty }: Pick<CheckOptions, 'allowEmpty'>,
): LinearizabilityResult {
  if (result.verdict !== 'valid' || allowEmpty === true) return result;
  if (hasCompleted(history, model)) return result;
  const { statistics } = result;
  const decided = statistics.partitions;
  return { verdict: 'unknown', reason: 'nothing-completed', decided, undecided: [], statistics };
}

/** Whether some operation is known to have succeeded, or to have been refused where that counts. */
function hasCompleted<State>(history: EventsOrColumns, model: Model<State>): boolean {
  if (isColumns(history)) {
    const { outcome, f, functions } = history;
    const refusable = functions.map((name) => canBeRefused(name, model));
    return outcome.some(
      (each, row) =>
        each === OUTCOME_OK || (each === OUTCOME_REFUSED && refusable[f[row] as number] === true),
    );
  }
  return history.some(
    ({ type, process, error, f }) =>
      process !== 'nemesis' &&
      (type === 'ok' || (canBeRefused(f, model) && isRefusal(type, error))),
  );
}

/** Whether a refusal reveals the state. For a register, only that of a compare-and-set does. */
export function canBeRefused<State>(f: string, { strict, shape }: Model<State>): boolean {
  return strict === true && (shape?.kind !== 'register' || f === 'cas');
}
