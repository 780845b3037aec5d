// What is told to one node and has to reach all: what these workloads have in common. Nobody
// expects a read to be up to date while faults last; in the end every client must see everything.

import type { Json } from '../src/base/json.ts';
import type { Random } from '../src/base/random.ts';
import { eachThread } from '../src/generator/each-thread.ts';
import { type Drawn, evolve } from '../src/generator/evolve.ts';
import type { Generator } from '../src/generator/generator.ts';
import type { OpTemplate } from '../src/generator/template.ts';
import type { Op } from '../src/history/types.ts';
import { type Errand, finalErrands, IN_PEACE_MAX } from './final-reads.ts';
import type { WorkloadOptions } from './workload.ts';

/** Of 100 operations so many are reads, unless the load says otherwise. */
const READS = 20;

/** Reads and changes of one thing that all clients share. `fresh` counts the changes: 1, 2 … */
export function sharedOperations(
  { random, shape }: WorkloadOptions,
  change: (random: Random, fresh: number) => OpTemplate,
  note: (op: Op) => void,
): Generator {
  const reads = shape?.readPercent ?? READS;
  return evolve<number>({
    random,
    start: 0,
    draw: (draws, given): Drawn<number> =>
      draws.int(100) < reads
        ? { op: { f: 'read' }, state: given }
        : { op: change(draws, given + 1), state: given + 1 },
    after(given, op) {
      note(op);
      return given;
    },
  });
}

/**
 * Every client reads until what it reads is complete, or the time for that is up: then its last
 * read tells what is missing.
 */
export function readsUntil(isComplete: (value: Json) => boolean): Generator {
  const errand: Errand = {
    op: { f: 'read' },
    attemptsMax: IN_PEACE_MAX,
    after: ({ type, value = null }) => (type === 'ok' && isComplete(value) ? null : errand),
  };
  return eachThread(finalErrands([errand]));
}
