// Orders the faults of a footprint sweep, so that a short budget still reaches every action's writes.

import type { CallPoint } from '../../../faults/vocabulary/point.ts';
import type { Target } from '../targets.ts';

export function actionOf({ point }: Target): string | undefined {
  return (point as CallPoint).action;
}

/** The writes, commits and twins of all actions precede the reads of any. `action` had the last fault. */
export function nextTarget(
  wanted: readonly Target[],
  action: string | undefined,
): Target | undefined {
  const writes = wanted.filter(({ isMinor }) => !isMinor);
  const due = writes.length > 0 ? writes : wanted;
  return due.find((each) => actionOf(each) === action) ?? due[0];
}
