// Measures a scenario's longest time without a successful write, as its clients saw it.
//
// A gap ends with an acknowledgement. It begins at the first moment after the previous one at which a
// write was in progress, or no client was free to send one. Clients that are idle after a successful
// write, because of a low rate or the step `idle`, therefore cause no gap.

import { groupBy } from '../../../checkers/group-by.ts';
import type { WriteGap } from '../types.ts';
import type { ScenarioActivity, TimedOperation } from './read-activity.ts';

export interface GapSettings {
  readonly concurrency: number;
  readonly hasShards: boolean;
}

interface Gap {
  readonly from: number;
  readonly to: number;
  readonly untried: number;
  readonly isOpen: boolean;
}

/** Only the gaps that end after the first fault count. */
export function longestGap(
  { span, operations, faults: [first] }: ScenarioActivity,
  { concurrency, hasShards }: GapSettings,
): WriteGap | undefined {
  if (first === undefined) return undefined;
  const writes = operations.filter(({ isWrite }) => isWrite);
  // The writes on the other shards would hide the outage of one.
  const isByKey = hasShards && writes.every(({ key }) => key !== undefined);
  const byKey = isByKey ? groupBy(writes, ({ key }) => key).values() : [];
  const [longest] = [operations, ...byKey]
    .flatMap((each) => gapsOf(each, span, concurrency))
    .filter(({ to }) => to > first.injectedAt)
    .sort((a, b) => b.to - b.from - (a.to - a.from));
  if (longest === undefined) return undefined;
  const { from, to, untried, isOpen } = longest;
  return {
    ...{ ms: toMs(to - from), fromMs: toMs(from), untriedMs: toMs(untried) },
    ...(isOpen && { isOpen }),
    ...(hasShards && { shards: isByKey ? 'key' : 'any' }),
  };
}

function gapsOf(
  operations: readonly TimedOperation[],
  span: ScenarioActivity['span'],
  concurrency: number,
): readonly Gap[] {
  const events = operations
    .flatMap((operation) => [
      { operation, time: Math.max(span.from, operation.from), change: 1 },
      { operation, time: Math.min(span.to, operation.to), change: -1 },
    ])
    .sort((a, b) => a.time - b.time);
  const gaps: Gap[] = [];
  let [busy, writing] = [0, 0];
  let gap: { from: number; triedAt: number; untried: number; hasWrite: boolean } | null = null;
  for (const { operation, time, change } of events) {
    const { isWrite, isOk, to } = operation;
    busy += change;
    if (isWrite) writing += change;
    if (gap !== null && isWrite && change > 0) {
      gap.untried = Math.max(gap.untried, time - gap.triedAt);
      gap.triedAt = time;
      gap.hasWrite = true;
    } else if (gap !== null && isWrite && isOk && to <= span.to) {
      gaps.push({ from: gap.from, to, untried: gap.untried, isOpen: false });
      gap = null;
    }
    if (writing > 0 || busy >= concurrency)
      gap ??= { from: time, triedAt: time, untried: 0, hasWrite: writing > 0 };
  }
  if (!gap?.hasWrite) return gaps;
  // A key may be retired before the scenario ends, so its gap ends with its last operation.
  const to = events.at(-1)?.time ?? span.to;
  const untried = Math.max(gap.untried, to - gap.triedAt);
  return [...gaps, { from: gap.from, to, untried, isOpen: true }];
}

function toMs(ns: number): number {
  return Math.round(ns / 1e5) / 10;
}
