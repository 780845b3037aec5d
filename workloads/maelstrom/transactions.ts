// Maelstrom's transactions: one to four operations, half of them reads.

import type { Json } from '../../src/base/json.ts';
import { evolve } from '../../src/generator/evolve.ts';
import type { Generator } from '../../src/generator/generator.ts';
import type { WorkloadOptions } from '../workload.ts';
import { createKeyPool, drawKey, drawWrite, type KeyPool } from './key-pool.ts';

const LENGTH_MAX = 4;

export function transactionLoad(options: WorkloadOptions, write: 'append' | 'w'): Generator {
  const lengthMax = options.shape?.txnLengthMax ?? LENGTH_MAX;
  return evolve<KeyPool>({
    random: options.random,
    start: createKeyPool(options),
    draw(random, before) {
      let pool = before;
      const value: Json[] = [];
      for (let left = 1 + random.int(lengthMax); left > 0; left--) {
        if (random.chance(1, 2)) {
          value.push(['r', drawKey(random, pool), null]);
        } else {
          const drawn = drawWrite(random, pool);
          value.push([write, drawn.key, drawn.value]);
          pool = drawn.pool;
        }
      }
      return { op: { f: 'txn', value }, state: pool };
    },
  });
}
