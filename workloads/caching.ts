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
  summary: 'reads through caches, and writes to the backing store',
  promise: 'a cache has bounded staleness and prevents thundering herds',
  settings: ['maxStaleness', 'maxVersionsBehind'],
  operations: {
    ...plainRegister,
    fetches: {
      optional: true,
      summary: 'lists the fetches of a key from the store',
      key: true,
      takes: null,
      gives:
        '`{leaseMs, fetches}`: the requester and time (ms) of each fetch; at most one per requester within `leaseMs`',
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
