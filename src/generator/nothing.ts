// The generator that has nothing to do. Counterpart: nil in jepsen.generator.

import type { Generator } from './generator.ts';
import { done } from './step.ts';

/** A generator that emits no operations. */
export const nothing: Generator = Object.freeze({
  next: () => done,
  update: () => nothing,
});
