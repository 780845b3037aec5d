// The registry entry of sharded-counter.

import type { System } from '../../src/system/system.ts';
import { allAnswer, askingFor } from '../replicated/status.ts';
import { SHARDED_COUNTER_BUGS } from './bugs.ts';
import { openCounterClient } from './client.ts';
import { SHARDED_COUNTER_INVARIANTS } from './invariants.ts';
import { createShardedCounter } from './node.ts';
import { promisesOf, SHARDED_COUNTER_OPTIONS } from './settings.ts';

export const shardedCounter: System = {
  name: 'sharded-counter',
  summary: 'Distributed counters: shards, buckets, a tree or CRDTs',
  roles: ['counter'],
  moments: [
    { name: 'sync', summary: 'a disk sync starts', event: 'syncs' },
    { name: 'news', summary: 'a node sends its counts to a peer', event: 'sends news' },
    { name: 'answer', summary: 'an addition is acknowledged', event: 'sends add_ok' },
  ],
  nodes: { default: 5, minimum: 1 },
  implementation: { kind: 'program', create: createShardedCounter },
  workloads: ['counter', 'pn-counter', 'g-counter'],
  hunts: {
    variants: [
      { options: { scheme: 'shards' } },
      { options: { scheme: 'tree' } },
      { options: { scheme: 'g-counter' } },
      // It must refuse the decrements.
      { options: { scheme: 'g-counter' }, workload: 'pn-counter' },
      { options: { scheme: 'pn-counter' } },
    ],
    reads: (_node, _nodes, { scheme }) =>
      scheme === 'shards' ? [] : [{ type: 'read', key: 'k1' }],
  },
  progress: 'All nodes are up and connected, with writable disks.',
  bugs: SHARDED_COUNTER_BUGS,
  invariants: SHARDED_COUNTER_INVARIANTS,
  options: SHARDED_COUNTER_OPTIONS,
  promises: promisesOf,
  openClient: openCounterClient,
  status: askingFor(),
  isReady: allAnswer,
};
