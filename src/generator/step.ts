// Makers of steps, so that an absent `wake` is left out rather than undefined.

import type { GeneratedOp, Generator, Step } from './generator.ts';

/** The step of an exhausted generator. */
export const done: Step = Object.freeze({ kind: 'done' });

/** A step that waits for the next event, or until the time `wake` (nanoseconds). */
export function pending(rest: Generator, wake?: number): Step {
  return wake === undefined ? { kind: 'pending', rest } : { kind: 'pending', rest, wake };
}

/** A step that performs `op` and continues with `rest`. */
export function perform(op: GeneratedOp, rest: Generator): Step {
  return { kind: 'op', op, rest };
}
