// Measures how long an application takes to answer requests that are sent at the same time.

import type { Action } from '../../checkers/rules/rule-log.ts';

/** An application that needs longer for a burst may time out under the default load. */
export const SLOW_BURST_MS = 500;

export type TimedOp = Pick<Action, 'invocation' | 'completion'>;

export interface TimedBurst {
  /** The number of requests. */
  readonly size: number;
  /** From the first request to the last response. */
  readonly durationMs: number;
}

/**
 * The largest group of overlapping requests that has a success, and the latest of equally large ones.
 * `ops` are in the order of invocation.
 */
export function widestBurst(ops: readonly TimedOp[]): TimedBurst | null {
  let widest: TimedBurst | null = null;
  let group = { from: 0, until: 0, size: 0, hasSuccess: false };
  for (const { invocation, completion } of ops) {
    if (completion === null) continue;
    if (invocation.time >= group.until)
      group = { from: invocation.time, until: 0, size: 0, hasSuccess: false };
    group.size++;
    group.until = Math.max(group.until, completion.time);
    group.hasSuccess ||= completion.type === 'ok';
    if (group.hasSuccess && group.size >= (widest?.size ?? 0))
      widest = { size: group.size, durationMs: (group.until - group.from) / 1e6 };
  }
  return widest;
}
