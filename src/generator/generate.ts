// Operations made by a function. Counterpart: functions as generators in jepsen.generator.

import type { Random } from '../base/random.ts';
import { evolve } from './evolve.ts';
import type { Generator, GeneratorContext } from './generator.ts';
import type { OpTemplate } from './template.ts';

/** Returns the next operation, or null at the end. May use `random`, but must not retain it. */
export type MakeOp = (random: Random, context: GeneratorContext) => OpTemplate | null;

/**
 * Calls `make` whenever a process is free, until it returns null. Each call continues the random
 * stream of the previous operation, so `next` is deterministic. For operations that depend on
 * earlier ones, use `evolve`.
 */
export function generate(random: Random, make: MakeOp): Generator {
  return evolve({
    random,
    start: null,
    draw: (draws, state, context) => {
      const op = make(draws, context);
      return op === null ? null : { op, state };
    },
  });
}
