// The registry entry of ring-kv.

import type { System } from '../../src/system/system.ts';
import { REPLICA_MOMENTS } from '../raft/replica/moments.ts';
import { followsOneLeader, readReplicaStatus } from '../raft/replica/status.ts';
import { openingRegisterClients } from '../registers/client.ts';
import { statusOf } from '../wire/status.ts';
import { RING_KV_BUGS } from './bugs.ts';
import { RING_KV_INVARIANTS } from './invariants.ts';
import { createRingKv } from './node.ts';
import { promisesOf, RING_KV_OPTIONS } from './settings.ts';

export const ringKv: System = {
  name: 'ring-kv',
  summary: 'Key–value store on a consistent-hashing ring, with online joins and leaves',
  roles: ['leader', 'follower', 'candidate', 'pre-candidate'],
  moments: [
    ...REPLICA_MOMENTS,
    {
      name: 'hand-over',
      summary: 'a moving range is requested from its owners',
      event: 'sends hand-over',
    },
    { name: 'store', summary: 'a node sends versions to owners', event: 'sends store' },
    { name: 'answer', summary: 'a write is acknowledged', event: 'sends write_ok' },
  ],
  nodes: { default: 5, minimum: 4 },
  implementation: { kind: 'program', create: createRingKv },
  workloads: ['rebalancing'],
  hunts: {
    variants: [
      { options: { compactCharacters: 500, snapshotEntries: 2, keepEntries: 1 } },
      { options: { copies: 2, spares: 2 } },
    ],
    reads: () => [{ type: 'read', key: 'k1' }],
  },
  progress: 'All nodes are up and connected, with writable disks.',
  progressCore: 'all',
  bugs: RING_KV_BUGS,
  invariants: RING_KV_INVARIANTS,
  options: RING_KV_OPTIONS,
  promises: promisesOf,
  openClient: openingRegisterClients({
    ...{ read: false, owners: false },
    ...{ write: true, join: true, leave: true },
  }),
  async status(access, timeoutMs) {
    const told = await statusOf(access, timeoutMs);
    return told && readReplicaStatus(told, ['ring', 'members']);
  },
  isReady: followsOneLeader,
};
