// The registry entry of lookaside-cache.

import type { System } from '../../src/system/system.ts';
import { allAnswer, askingFor } from '../replicated/status.ts';
import { LOOKASIDE_CACHE_BUGS } from './bugs.ts';
import { openLookasideClient } from './client.ts';
import { LOOKASIDE_CACHE_INVARIANTS } from './invariants.ts';
import { createLookasideCache } from './node.ts';
import { LOOKASIDE_CACHE_OPTIONS, promisesOf } from './settings.ts';

export const lookasideCache: System = {
  name: 'lookaside-cache',
  summary: 'Look-aside caches in front of a store, filled by clients under leases',
  roles: ['store', 'cache'],
  moments: [
    { name: 'sync', summary: 'the store starts a disk sync', event: 'syncs' },
    { name: 'fetch', summary: 'the store returns a value', event: 'sends fetch_ok' },
    { name: 'change', summary: 'caches are notified of a change', event: 'sends changed' },
    { name: 'answer', summary: 'a write is acknowledged', event: 'sends write_ok' },
  ],
  nodes: { default: 5, minimum: 2 },
  implementation: { kind: 'program', create: createLookasideCache },
  workloads: ['caching'],
  hunts: { variants: [{ options: { compactCharacters: 500 } }] },
  progress: 'The store is up and reachable, with a writable disk.',
  bugs: LOOKASIDE_CACHE_BUGS,
  invariants: LOOKASIDE_CACHE_INVARIANTS,
  options: LOOKASIDE_CACHE_OPTIONS,
  promises: promisesOf,
  openClient: openLookasideClient,
  status: askingFor('keys'),
  isReady: allAnswer,
};
