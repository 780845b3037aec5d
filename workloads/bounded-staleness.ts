// Registers whose reads may be behind, but not for long.

import type { Checker } from '../checkers/checker.ts';
import { stalenessChecker } from '../checkers/staleness.ts';
import { statsChecker } from '../checkers/stats.ts';
import type { OperationsOf } from './client-types.ts';
import { finalReads } from './final-reads.ts';
import { keyedOperations } from './keyed-operations.ts';
import { drawPlainOperation, plainRegister } from './plain-registers.ts';
import type { Workload, WorkloadOptions } from './workload.ts';

/** The default, if neither the run nor the system sets a bound. */
export const MAX_STALENESS_MS = 5_000;

export const boundedStaleness: Workload = {
  name: 'bounded-staleness',
  summary: 'reads and writes of single keys; reads may be stale up to a bound',
  promise: 'reads are stale by at most a fixed bound',
  settings: ['maxStaleness', 'maxVersionsBehind'],
  operations: plainRegister satisfies OperationsOf<'bounded-staleness'>,
  create: (options) => {
    const touched = new Set<string>();
    return {
      generator: keyedOperations(options, touched, drawPlainOperation),
      final: () => finalReads([...touched]),
      checkers: [boundOnStaleness(options), statsChecker],
      required: ['read', 'write'],
    };
  },
};

/** Judges reads by how far behind they may be in this run. */
export function boundOnStaleness({ settings }: WorkloadOptions): Checker {
  const { maxStaleness = MAX_STALENESS_MS, ...bounds } = settings ?? {};
  return stalenessChecker({ ...bounds, maxStaleness });
}
