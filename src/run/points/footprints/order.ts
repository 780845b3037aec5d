// Orders the faults of a footprint sweep, so that a short budget still reaches every action's writes.

import type { CallPoint } from '../../../faults/vocabulary/point.ts';
import type { Target } from '../targets.ts';

export function actionOf({ point }: Target): string | undefined {
  return (point as CallPoint).action;
}

/**
 * The writes, commits and twins of all actions precede the reads of any. `action` had the last fault.
 * The actions that an earlier run has `damaged` go last, because each of their faults may spoil a stack.
 */
export function nextTarget(
  wanted: readonly Target[],
  action: string | undefined,
  damaged: readonly string[] = [],
): Target | undefined {
  const rankOf = (target: Target): number =>
    (damaged.includes(actionOf(target) ?? '') ? 4 : 0) +
    (target.isMinor ? 2 : 0) +
    (actionOf(target) === action ? 0 : 1);
  return wanted.toSorted((a, b) => rankOf(a) - rankOf(b))[0];
}
