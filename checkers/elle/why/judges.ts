// Checks parts of a history, to find the fewest transactions that contradict each other.

import type { Json } from '../../../src/base/json.ts';
import { opsOf } from '../../../src/history/events.ts';
import type { History } from '../../../src/history/types.ts';
import type { Anomaly, Verdict } from '../../checker.ts';
import { eventsOf, transactionsOf, withLongestReaders, withSources } from '../excerpt.ts';
import { isLong, type Pulse, withAllowance } from '../limit.ts';
import type { Model } from '../models.ts';
import type { CheckPart, DecisionInput } from '../standing.ts';

export interface Judges {
  /** Judges a part of the history by one model alone. */
  readonly judge: (
    part: History,
    model: Model,
  ) => { readonly verdict: Verdict; readonly anomalies: readonly Anomaly[] };
  /** The events that an explanation of these transactions may need. */
  readonly eventsFor: (ops: readonly number[]) => History;
  /** The limit of all explanations together. */
  readonly pulse: Pulse;
  /** What registers hold, besides null, before their first write. */
  readonly initialValue?: Json;
}

const ALLOWANCE = { long: 300_000, short: 30_000_000 } as const;

export function judgesOf(input: DecisionInput, checkPart: CheckPart): Judges {
  const { table, kind } = input;
  const allowance = isLong(table) ? ALLOWANCE.long + table.mops.count : ALLOWANCE.short;
  const pulse = withAllowance(input.pulse, allowance);
  return {
    pulse,
    judge: (part, model) => checkPart(part, { consistency: [model] }, pulse),
    eventsFor(ops) {
      if (!isLong(table) || table.mops.sameWrites.size > 0) return opsOf(table.history);
      const txns = withSources(table, transactionsOf(table, ops));
      return eventsOf(table, kind === 'list-append' ? withLongestReaders(table, txns) : txns);
    },
  };
}
