// Derives the default rate and timeout of an application from the latencies of its rehearsal.

import { SLOW_BURST_MS, type TimedOp, widestBurst } from '../../../workloads/rules/latency.ts';
import type { Workload } from '../../../workloads/workload.ts';
import type { Op } from '../../history/types.ts';
import { runDefaults } from '../defaults.ts';
import type { DerivedSetting, RunSpec } from '../types.ts';

/** The timeout, in bursts. All default clients at once need at most 2.5 times as long as a burst. */
const HEADROOM = runDefaults.operationTimeoutMs / SLOW_BURST_MS;
/** The other clusters of a sweep may start at any time. */
const SHARED_HEADROOM = 10;
/** A first request that was slow will be slow again after each restart. */
const COLD_HEADROOM = 2;
/** The share of the measured throughput. Requests arrive at random, so most of them still overlap. */
const UTILIZATION = 0.75;

export interface Rehearsed {
  readonly history: Iterable<Op>;
  readonly actions: readonly string[];
  readonly operations: Workload['operations'];
  readonly concurrency: number;
  readonly sharesProcessors: boolean;
}

export function derivedLoad(rehearsed: Rehearsed): Pick<RunSpec, DerivedSetting> {
  const { history, actions, operations, concurrency, sharesProcessors } = rehearsed;
  const ops = timedOps(history);
  const bursts = actions.flatMap(
    (f) => widestBurst(ops.filter(({ invocation }) => invocation.f === f)) ?? [],
  );
  const burstMs = Math.max(0, ...bursts.map(({ durationMs }) => durationMs));
  const headroom = sharesProcessors
    ? SHARED_HEADROOM
    : HEADROOM * Math.max(1, concurrency / runDefaults.concurrency);
  let neededMs = Math.max(runDefaults.operationTimeoutMs, headroom * burstMs);
  for (const { invocation, completion } of ops) {
    const latencyMs = ((completion ?? invocation).time - invocation.time) / 1e6;
    const limitMs = (sharesProcessors ? HEADROOM : COLD_HEADROOM) * latencyMs;
    if (limitMs > (operations[invocation.f]?.timeoutMs ?? 0))
      neededMs = Math.max(neededMs, limitMs);
  }
  const requestMs =
    bursts.reduce((sum, { durationMs, size }) => sum + durationMs / size, 0) / bursts.length;
  const rate = Number(((UTILIZATION * 1_000) / requestMs).toPrecision(2));
  return {
    rate: burstMs > SLOW_BURST_MS ? Math.min(runDefaults.rate, rate) : runDefaults.rate,
    operationTimeoutMs: Math.min(
      runDefaults.rehearsalTimeoutMs,
      Math.ceil(neededMs / 1_000) * 1_000,
    ),
  };
}

function timedOps(history: Iterable<Op>): readonly TimedOp[] {
  const ops: TimedOp[] = [];
  for (const op of history) {
    if (op.type === 'invoke') ops.push({ invocation: op, completion: null });
    else {
      const open = ops.findLast(({ invocation }) => invocation.process === op.process);
      if (open !== undefined) open.completion = op;
    }
  }
  return ops;
}
