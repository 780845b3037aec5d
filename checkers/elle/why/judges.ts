// Parts of a history are judged to find the fewest transactions that contradict each other. What
// is wrong is known by then: to tell it must not take longer than to find it was allowed to.

import type { Json } from '../../../src/base/json.ts';
import type { History } from '../../../src/history/types.ts';
import type { Anomaly, CheckBudget, Verdict } from '../../checker.ts';
import type { Model } from '../models.ts';
import type { TransactionCheckOptions, TransactionReport } from '../report.ts';

export interface Judges {
  /** Judges a part of the history by one model alone. */
  readonly judge: (
    part: History,
    model: Model,
  ) => { readonly verdict: Verdict; readonly anomalies: readonly Anomaly[] };
  /** Whether the time for it is over. */
  readonly isOver: () => boolean;
  /** What registers hold, besides null, before their first write. */
  readonly initialValue?: Json;
}

/** Milliseconds that are enough for any explanation that somebody waits for. */
const TELLING_MS_MAX = 10_000;

/** What a part is judged by. */
type How = Pick<TransactionCheckOptions, 'budget' | 'consistency'>;

/** After a check with that budget. */
export function judgesOf(
  budget: CheckBudget | undefined,
  judge: (part: History, how: How) => TransactionReport,
): Judges {
  if (budget === undefined) {
    return { judge: (part, model) => judge(part, { consistency: [model] }), isOver: () => false };
  }
  const until = budget.now() + Math.min(budget.timeMsMax, TELLING_MS_MAX);
  const left = () => Math.max(0, until - budget.now());
  return {
    judge: (part, model) =>
      judge(part, { consistency: [model], budget: { ...budget, timeMsMax: left() } }),
    isOver: () => left() === 0 || budget.signal?.aborted === true,
  };
}
