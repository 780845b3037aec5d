// Maelstrom's `lin-kv` operations: half reads, a third compare-and-sets and a sixth writes, all
// with values from 0 to 4.

import type { Random } from '../../src/base/random.ts';
import type { Generator } from '../../src/generator/generator.ts';
import type { OpTemplate } from '../../src/generator/template.ts';
import { keyedOperations } from '../keyed-operations.ts';
import type { WorkloadOptions } from '../workload.ts';

const VALUES = 5;

export function registerLoad(options: WorkloadOptions): Generator {
  return keyedOperations(options, new Set(), drawOperation);
}

function drawOperation(random: Random, key: string): OpTemplate {
  if (random.chance(1, 2)) return { f: 'read', key };
  if (random.chance(1, 3)) return { f: 'write', key, value: random.int(VALUES) };
  return { f: 'cas', key, value: [random.int(VALUES), random.int(VALUES)] };
}
