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
      'A value fetched before a change is not cached after it. Bug: the lease is not checked.',
    nemesis: ['packet'],
  },
  {
    ...caching,
    name: 'thundering-herd',
    breaks: 'Only one client fetches a missing value. Bug: every miss goes to the store.',
    nemesis: [],
  },
  {
    ...caching,
    name: 'deaf-cache',
    breaks:
      'Cached values have bounded staleness. Bug: a cache keeps serving after losing contact with the store.',
    nemesis: ['partition'],
  },
  {
    ...caching,
    name: 'same-life',
    breaks:
      'No invalidation is missed. Bug: a cache keeps its sequence number when the store restarts.',
    nemesis: ['kill', 'loss'],
  },
  {
    ...caching,
    name: 'unsynced-write',
    breaks: 'Acknowledged writes are durable. Bug: the store does not wait for the sync.',
    nemesis: ['kill-at-sync'],
  },
];
