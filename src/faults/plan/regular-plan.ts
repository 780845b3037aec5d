// Faults by the clock: one comes every so often and lasts as long, then there is peace for as long
// again, and the next kind has its turn. Counterpart: the `--nemesis-interval` of Jepsen's tests
// and of Maelstrom.

import type { Random } from '../../base/random.ts';
import type { NodeId } from '../../node/types.ts';
import type { FaultPlan, PlannedFault } from '../../runtime/faults.ts';
import type { DiskTolerance } from '../../runtime/types.ts';
import { type Nemesis, NO_TOLERANCE } from '../vocabulary/nemesis.ts';
import { markMayMiss } from './may-miss.ts';

export interface RegularPlanOptions {
  readonly random: Random;
  readonly nodes: readonly NodeId[];
  readonly stubs?: readonly NodeId[];
  readonly timeLimitMs: number;
  readonly nemeses: readonly Nemesis[];
  readonly tolerance?: DiskTolerance;
  readonly intervalMs: number;
  /** When the first fault starts. Default: early, as in Jepsen, so that every run has a fault. */
  readonly firstAtMs?: number | undefined;
}

/** Enough for some operations to succeed before the first fault. */
const LEAD_MS = 1_000;

export function regularPlan(options: RegularPlanOptions): FaultPlan {
  const { random, nodes, timeLimitMs, nemeses, tolerance = NO_TOLERANCE, intervalMs } = options;
  const faults: PlannedFault[] = [];
  const { firstAtMs = Math.min(intervalMs, LEAD_MS, Math.floor(timeLimitMs / 4)) } = options;
  for (let at = firstAtMs; at < timeLimitMs; at += 2 * intervalMs) {
    const nemesis = nemeses[faults.length % Math.max(1, nemeses.length)];
    if (nemesis === undefined) return [];
    const id = `f${faults.length + 1}`;
    const until = Math.min(at + intervalMs, timeLimitMs);
    const fields = nemesis.draw(random.fork(id), nodes, tolerance, options.stubs);
    faults.push({
      id,
      at,
      until,
      kind: nemesis.kind ?? nemesis.name,
      ...fields,
      ...markMayMiss(nemesis, tolerance),
    });
  }
  return faults;
}
