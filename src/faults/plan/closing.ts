// The faults that close an application's generated plan. They come last, because a later restart
// could repair their damage.

import type { FaultPlan, PlannedFault } from '../../runtime/faults.ts';
import type { Nemesis } from '../vocabulary/nemesis.ts';
import { CALM_MS } from './opening.ts';

/** A run with a shorter time limit has no room for them. */
export const CLOSED_RUN_MS_MIN = 60_000;
/** The load continues for this long after the last one. */
export const AFTERMATH_MS = 3_000;
const ID_PREFIX = 'c';

/** Their times count from the end of the other faults. */
export function closingFaults(nemeses: readonly Nemesis[]): FaultPlan {
  const plan: PlannedFault[] = [];
  for (const { name, kind = name, closing = [] } of nemeses) {
    for (const { durationMs, overlapMs = -CALM_MS, fields } of closing) {
      const id = `${ID_PREFIX}${plan.length + 1}`;
      const at = endOf(plan) - overlapMs;
      plan.push({ id, at, until: at + durationMs, kind, ...fields, mayMiss: true });
    }
  }
  return plan;
}

/** Only for the faults of a generated plan. */
export function isClosing({ id }: PlannedFault): boolean {
  return id.startsWith(ID_PREFIX);
}

/** The time that these closing faults need if the system recovers at once. */
export function closingMs(closing: FaultPlan): number {
  const [first] = closing;
  return first === undefined ? 0 : CALM_MS + endOf(closing) - first.at + AFTERMATH_MS;
}

export function endOf(plan: FaultPlan): number {
  return plan.reduce((last, { until }) => Math.max(last, until), 0);
}
