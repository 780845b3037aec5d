// When clients do what in the main phase of a run.

import type { Random } from '../../base/random.ts';
import { closedLoop } from '../../generator/closed-loop.ts';
import type { Generator } from '../../generator/generator.ts';
import { roundRobin } from '../../generator/round-robin.ts';
import { script } from '../../generator/script.ts';
import { stagger, staggerAtSpeed } from '../../generator/stagger.ts';
import { pending } from '../../generator/step.ts';
import type { RunSpec } from '../types.ts';

/** Generates nothing, and lets the phase run to its time limit. */
const idle: Generator = { next: () => pending(idle), update: () => idle };

/** The operations of a workload at the pace of the spec; its script instead, where it has one. */
export function mainGenerator(
  spec: RunSpec,
  random: Random,
  operations: Generator,
  speed?: () => number,
): Generator {
  const { rate, shape = {} } = spec;
  if (spec.script !== null) return script(spec.script.main);
  if (rate === 0) return idle;
  if (spec.likeMaelstrom === true) {
    return stagger({ random, rate, gaps: 'uniform' }, roundRobin(operations));
  }
  if (shape.closedLoop === true && rate !== null) return closedLoop(random, rate, operations);
  const gaps = shape.bursts === true ? 'bursts' : 'exponential';
  return staggerAtSpeed({ random, rate, gaps }, operations, speed);
}
