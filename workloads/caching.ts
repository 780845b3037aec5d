// Registers behind a cache. Most operations read, so that many look for the same value once it has
// changed. No counterpart in Jepsen.

import { herdChecker } from '../checkers/herd.ts';
import { statsChecker } from '../checkers/stats.ts';
import type { Random } from '../src/base/random.ts';
import type { OpTemplate } from '../src/generator/template.ts';
import { boundOnStaleness } from './bounded-staleness.ts';
import type { OperationsOf } from './client-types.ts';
import { finalReads } from './final-reads.ts';
import { keyedOperations } from './keyed-operations.ts';
import { plainRegister } from './plain-registers.ts';
import type { Workload } from './workload.ts';

/** Of 100 operations. */
const WRITES = 10;
const FETCHES = 5;

export const caching: Workload = {
  name: 'caching',
  summary: 'reads of keys through caches, and writes behind them',
  promise: 'a cache is behind by no more than it may be, and keeps a crowd away from the store',
  settings: ['maxStaleness', 'maxVersionsBehind'],
  operations: {
    ...plainRegister,
    fetches: {
      optional: true,
      summary: 'asks for whom the value of a key was fetched, and when',
      key: true,
      takes: null,
      gives:
        '`{leaseMs, fetches}`: of each fetch for whom, and when in milliseconds; for one, not two within `leaseMs`',
      idempotent: true,
    },
  } satisfies OperationsOf<'caching'>,
  create: (options) => {
    const touched = new Set<string>();
    return {
      generator: keyedOperations(options, touched, drawOperation),
      final: () => finalReads([...touched]),
      checkers: [boundOnStaleness(options), herdChecker, statsChecker],
      required: ['read', 'write'],
    };
  },
};

function drawOperation(random: Random, key: string, fresh: number): OpTemplate {
  const drawn = random.int(100);
  if (drawn < WRITES) return { f: 'write', key, value: fresh };
  return { f: drawn < WRITES + FETCHES ? 'fetches' : 'read', key };
}
