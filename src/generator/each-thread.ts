// Counterpart: jepsen.generator/each-thread.

import { each } from './each.ts';
import type { Generator } from './generator.ts';

/**
 * Runs a copy of `generator` on every thread. A replacement process continues its thread's copy.
 */
export function eachThread(generator: Generator): Generator {
  return each('thread', generator);
}
