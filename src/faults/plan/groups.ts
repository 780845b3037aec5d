// Divides a generated plan into groups of overlapping faults. A run waits for recovery between two
// groups, and delays the rest of the plan by as long as that takes.

import { nemesisOf } from '../../../nemeses/index.ts';
import type { FaultPlan, PlannedFault } from '../../runtime/faults.ts';

/** With many nemeses, one fault is nearly always active, so a group would never end by itself. */
const GROUP_MS_MAX = 10_000;

/** `scale` is the factor by which the plan was stretched. */
export function groupsOf(plan: FaultPlan, scale = 1): readonly FaultPlan[] {
  const groups: PlannedFault[][] = [];
  let closesAt = Number.NEGATIVE_INFINITY;
  for (const fault of plan) {
    if (fault.at >= closesAt) groups.push([]);
    const group = groups.at(-1) as PlannedFault[];
    group.push(fault);
    const { at } = group[0] as PlannedFault;
    closesAt = Math.min(Math.max(...group.map(({ until }) => until)), at + GROUP_MS_MAX * scale);
  }
  return groups;
}

/** Faults end at the time limit. One that is then too short to leave evidence is left out. */
export function delayed(faults: FaultPlan, delayMs: number, timeLimitMs: number): FaultPlan {
  return faults.flatMap((fault) => {
    const at = fault.at + delayMs;
    const until = Math.min(fault.until + delayMs, timeLimitMs);
    const { durationMs, procedure } = nemesisOf(fault.kind);
    // A procedure's window only sets its pace.
    const shortestMs = procedure === undefined ? Math.min(durationMs.minimum, timeLimitMs / 4) : 1;
    return until - at >= Math.min(shortestMs, fault.until - fault.at)
      ? { ...fault, at, until }
      : [];
  });
}
