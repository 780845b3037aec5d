// Checks that each node serves reads. Clients fail over to another node, so a history does not show
// a node that never does.

import type { CheckResult } from './checker.ts';
import { LIVENESS_BOUND_MS } from './liveness.ts';

export const NODE_READS = 'node-reads';

export const nodeReadsPromise = 'each node serves reads once all faults have healed';

/** A read request that was sent to one node until it succeeded or the time was up. */
export type NodeRead = {
  readonly node: string;
  readonly request: string;
  /** Why the last attempt failed; null if it succeeded. */
  readonly error: string | null;
  /** When the last attempt ended, in nanoseconds since the start of the run. */
  readonly time: number;
};

export function checkNodeReads(reads: readonly NodeRead[]): CheckResult {
  const statistics = { reads: reads.length };
  const anomalies = reads
    .filter(({ error }) => error !== null)
    .map((read) => ({
      kind: 'read-not-served',
      summary: `${read.node} served no '${read.request}' request within ${LIVENESS_BOUND_MS / 1000} s, although all faults had healed: ${read.error}`,
      ops: [],
      details: read,
    }));
  if (anomalies.length === 0) return { verdict: 'valid', statistics };
  return { verdict: 'invalid', anomalies, statistics };
}
