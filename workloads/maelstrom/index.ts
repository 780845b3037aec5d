// The operations that Maelstrom generates for each of its workloads. They replace the generators of
// the workload in a run with `--like-maelstrom`; the checkers stay the same.

import type { Random } from '../../src/base/random.ts';
import { eachThread } from '../../src/generator/each-thread.ts';
import { evolve } from '../../src/generator/evolve.ts';
import type { Generator } from '../../src/generator/generator.ts';
import { once } from '../../src/generator/once.ts';
import type { OpTemplate } from '../../src/generator/template.ts';
import type { WorkloadOptions, WorkloadRun } from '../workload.ts';
import { kafkaLoad } from './kafka.ts';
import { registerLoad } from './register.ts';
import { transactionLoad } from './transactions.ts';

type Load = Pick<WorkloadRun, 'generator' | 'final'>;

/** By workload. `echo` and `unique-ids` already generate what Maelstrom does. */
const loads: Readonly<Record<string, (options: WorkloadOptions) => Load>> = {
  broadcast: ({ random }) => sharedLoad(random, 2, (_, value) => ({ f: 'broadcast', value })),
  'g-set': ({ random }) => sharedLoad(random, 2, (_, value) => ({ f: 'add', value })),
  // Maelstrom drops the negative half of pn-counter's adds, which leaves two reads for each add.
  'g-counter': ({ random }) =>
    sharedLoad(random, 3, (draws) => ({ f: 'add', value: draws.int(5) })),
  'pn-counter': ({ random }) =>
    sharedLoad(random, 2, (draws) => ({ f: 'add', value: draws.int(10) - 5 })),
  kafka: kafkaLoad,
  register: (options) => ({ generator: registerLoad(options), final: null }),
  'list-append': (options) => ({ generator: transactionLoad(options, 'append'), final: null }),
  'rw-register': (options) => ({ generator: transactionLoad(options, 'w'), final: null }),
};

/** `work` with Maelstrom's operation mix and final reads. */
export function withMaelstromLoad(
  work: WorkloadRun,
  workload: string,
  options: WorkloadOptions,
): WorkloadRun {
  return { ...work, ...loads[workload]?.(options) };
}

/**
 * Reads and updates of one shared object. One operation in `oneUpdateIn` is an update, and `count`
 * is the number of earlier updates. At the end each client reads once, whatever the result.
 */
function sharedLoad(
  random: Random,
  oneUpdateIn: number,
  update: (random: Random, count: number) => OpTemplate,
): Load {
  const generator: Generator = evolve<number>({
    random,
    start: 0,
    draw: (draws, count) =>
      draws.chance(1, oneUpdateIn)
        ? { op: update(draws, count), state: count + 1 }
        : { op: { f: 'read' }, state: count },
  });
  return { generator, final: () => eachThread(once({ f: 'read' })) };
}
