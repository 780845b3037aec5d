// The registry entry of regional-kv.

import type { System } from '../../src/system/system.ts';
import { RAFT_INVARIANTS } from '../raft/invariants/invariants.ts';
import { REPLICA_MOMENTS } from '../raft/replica/moments.ts';
import { askReplicaStatus, followsOneLeader } from '../raft/replica/status.ts';
import { includeMajority } from '../replicated/group.ts';
import { REGIONAL_KV_BUGS } from './bugs.ts';
import { openRegionalKvClient } from './client.ts';
import { createRegionalKv } from './node.ts';
import { assumptionsOf, promisesOf, REGIONAL_KV_OPTIONS } from './settings.ts';
import { usualZones } from './usual-zones.ts';
import { placesOf } from './zones.ts';

export const regionalKv: System = {
  name: 'regional-kv',
  summary: 'Multi-region key–value store with zone-local and global keys',
  roles: ['leader', 'follower', 'candidate', 'pre-candidate'],
  moments: [
    ...REPLICA_MOMENTS,
    { name: 'answer', summary: 'a write is acknowledged', event: 'sends write_ok' },
  ],
  nodes: { default: 6, minimum: 3 },
  zones: usualZones,
  implementation: { kind: 'program', create: createRegionalKv, lateRequests: true },
  workloads: ['register', 'append', 'bounded-staleness', 'json-kv'],
  hunts: {
    variantWorkloads: ['json-kv'],
    variants: [
      { workload: 'json-kv' },
      { options: { reads: 'bounded' }, workload: 'bounded-staleness' },
      { options: { reads: 'clock' } },
    ],
    reads: (node, nodes, options) =>
      Object.entries(placesOf(options, nodes))
        .filter(([, members]) => members.includes(node))
        .map(([group]) => ({ type: 'read', key: 'k1', group })),
  },
  progress:
    'A majority of each zone is up, with writable disks, and nodes reach each other in time.',
  progressCore: (options, nodes) => (core) =>
    Object.values(placesOf(options, nodes)).every((members) => includeMajority(core, members)),
  disks: { damaged: 'none', forgotten: 'none' },
  bugs: REGIONAL_KV_BUGS,
  invariants: RAFT_INVARIANTS,
  options: REGIONAL_KV_OPTIONS,
  promises: promisesOf,
  assumes: assumptionsOf,
  openClient: openRegionalKvClient,
  status: askReplicaStatus,
  isReady: followsOneLeader,
};
