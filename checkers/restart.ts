// Checks that nodes start again after the faults that every system must tolerate. Its input is
// not a history, but the attempts of the run to start them once all faults were healed.

import type { Anomaly, CheckResult } from './checker.ts';
import { isCrashLoop } from './crash-loop.ts';

export const RESTART = 'restart';

export const restartPromise =
  'After a crash, a power loss or a healed I/O error, a node starts on its own data.';

/** A node that keeps data, at the end of the attempts. */
export interface RestartedNode {
  readonly node: string;
  /** Whether it had such a fault, and no damage to synced data. */
  readonly mustStart: boolean;
  /** `up`: it has responded for long enough that a dependent service could start. */
  readonly state: 'up' | 'starting' | 'down';
  /** Its exits since all faults were healed, oldest first. */
  readonly exits: readonly { readonly reason: string; readonly lastLines?: readonly string[] }[];
}

/** The `details` of an anomaly are `node`, `time` (nanoseconds), `exits` and `lastLines`. */
export function checkRestarts(nodes: readonly RestartedNode[], time: number): CheckResult {
  const failed = nodes.filter(({ mustStart, state }) => mustStart && state !== 'up');
  if (failed.length === 0) return { verdict: 'valid' };
  const looping = failed.filter(
    ({ state, exits }) => state === 'down' && isCrashLoop(exits.length),
  );
  if (looping.length === 0) {
    return {
      verdict: 'unknown',
      reason: `${namesOf(failed)} did not come up in time after healing`,
    };
  }
  const absent = nodes.filter((each) => each.state !== 'up' && !looping.includes(each));
  if (absent.length > 0) {
    const reason = `${namesOf(looping)} kept exiting, possibly because ${namesOf(absent)} did not come up`;
    return { verdict: 'unknown', reason };
  }
  return { verdict: 'invalid', anomalies: looping.map((each) => anomalyOf(each, time)) };
}

function anomalyOf({ node, exits }: RestartedNode, time: number): Anomaly {
  const { reason, lastLines = [] } = exits.at(-1) ?? {};
  return {
    kind: 'exit-on-own-data',
    summary: `${node} cannot start on the data that a fault left. With all faults healed, it exited ${exits.length} times: ${reason}`,
    ops: [],
    details: { node, time, exits: exits.length, lastLines },
  };
}

function namesOf(nodes: readonly RestartedNode[]): string {
  return nodes.map(({ node }) => node).join(', ');
}
