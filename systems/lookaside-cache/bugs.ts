// The planted bugs: what each breaks and what finds it.

import type { PlantedBug } from '../../src/system/system.ts';

const caching = {
  workload: 'caching',
  maxStaleness: 500,
  seedsMax: 20,
  settings: { nodes: 5, rate: 300, concurrency: 20, keys: 20, timeLimitMs: 20_000 },
} as const;

export const LOOKASIDE_CACHE_BUGS: readonly PlantedBug[] = [
  {
    ...caching,
    name: 'stale-set',
    breaks:
      'What was fetched before a change cannot come after it: nobody looks whether the lease is good.',
    nemesis: ['packet'],
  },
  {
    ...caching,
    name: 'thundering-herd',
    breaks: 'One client fetches what all are waiting for: whoever finds nothing goes to the store.',
    nemesis: [],
  },
  {
    ...caching,
    name: 'deaf-cache',
    breaks:
      'What is in a cache is not too old: it goes on though it has not heard of the store for long.',
    nemesis: ['partition'],
  },
  {
    ...caching,
    name: 'same-life',
    breaks:
      'No change is missed: a cache goes on counting where a store that came back begins anew.',
    nemesis: ['kill', 'loss'],
  },
  {
    ...caching,
    name: 'unsynced-write',
    breaks: 'What is acknowledged stays: the store does not wait for its disk.',
    nemesis: ['kill-at-sync'],
  },
];
