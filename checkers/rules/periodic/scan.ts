// A full check of each periodic observation would take quadratic time. A scan keeps running totals
// instead, and selects the observations that need the full check, which explains the violation.

import type { Observation } from '../rule.ts';

/**
 * `unchecked`: the rows do not have the form that the condition needs. `doubtful`: a violation that
 * unread rows could explain.
 */
export type Finding = 'passed' | 'unchecked' | 'doubtful' | 'violated';

/** Must be called with each observation of its rule, in order. */
export type Scan = (observation: Observation) => Finding;

/**
 * Returns a function that moves to an index of the history, and visits each item that it passes.
 * Observations may overlap, so it can also move back, with a `step` of -1.
 */
export function cursorOver<T>(
  items: readonly T[],
  indexOf: (item: T) => number,
  visit: (item: T, step: 1 | -1) => void,
): (index: number) => void {
  const sorted = items.toSorted((a, b) => indexOf(a) - indexOf(b));
  let at = 0;
  return (index) => {
    while (at < sorted.length && indexOf(sorted[at] as T) < index) visit(sorted[at++] as T, 1);
    while (at > 0 && indexOf(sorted[at - 1] as T) >= index) visit(sorted[--at] as T, -1);
  };
}
