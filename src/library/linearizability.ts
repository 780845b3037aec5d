// The decision procedures with the host's clock, which a checker never reads by itself: limits of
// time hold without the caller's doing.

import {
  type CheckOptions,
  checkAsync,
  checkSync,
  type LinearizabilityResult,
} from '../../checkers/linearizable/check.ts';
import { unlessNothingCompleted } from '../../checkers/linearizable/completed.ts';
import {
  type Explanation,
  explain as explainBy,
  failingRowOf as failingRowBy,
  type InvalidResult,
} from '../../checkers/linearizable/explain/explain.ts';
import type { Model } from '../../checkers/linearizable/model.ts';
import { hostMonotonicMs } from '../base/clock.ts';
import type { EventsOrColumns } from '../history/event-columns.ts';

/**
 * Checks whether a history is linearizable for `model`, yielding to the event loop every 10 ms.
 * Throws `HistoryError` if the history is malformed, or empty without `allowEmpty`. Throws
 * `ModelError` if a function of the model throws.
 *
 * Sources: Herlihy and Wing, "Linearizability" (1990). Procedures without search, based on Gibbons
 * and Korach (1997) and others, run first. The search follows Wing and Gong (1993) and Lowe (2017).
 */
export async function checkLinearizable<State>(
  history: EventsOrColumns,
  model: Model<State>,
  options: CheckOptions = {},
): Promise<LinearizabilityResult> {
  const result = await checkAsync(history, model, timed(options));
  return unlessNothingCompleted(result, history, model, options);
}

/** Like `checkLinearizable`, but synchronous and in the calling thread only. */
export function checkLinearizableSync<State>(
  history: EventsOrColumns,
  model: Model<State>,
  options: CheckOptions = {},
): LinearizabilityResult {
  const result = checkSync(history, model, timed(options));
  return unlessNothingCompleted(result, history, model, options);
}

/**
 * Explains an `invalid` result for the same history and model: the failing operation, a partial
 * linearization, and the conflicting operations. `limits` applies to each check that it runs.
 * Format the result with `explanationText`.
 */
export function explain<State>(
  history: EventsOrColumns,
  model: Model<State>,
  result: InvalidResult,
  limits: CheckOptions = {},
): Explanation {
  return explainBy(history, model, result, timed(limits));
}

/**
 * Returns the row whose return ends the shortest non-linearizable prefix; look it up with
 * `operationsAt`. Prefixes may be checked to find or confirm the row, each within `limits`.
 */
export function failingRowOf<State>(
  history: EventsOrColumns,
  model: Model<State>,
  result: InvalidResult,
  limits: CheckOptions = {},
): number {
  return failingRowBy(history, model, result, timed(limits));
}

function timed(options: CheckOptions): CheckOptions {
  return { now: hostMonotonicMs, ...options };
}
