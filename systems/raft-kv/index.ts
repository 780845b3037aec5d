// The registry entry of raft-kv.

import type { System } from '../../src/system/system.ts';
import { openKvClient } from '../kv/client.ts';
import { RAFT_INVARIANTS } from '../raft/invariants/invariants.ts';
import { REPLICA_ALERTS } from '../raft/replica/alerts.ts';
import { REPLICA_MOMENTS } from '../raft/replica/moments.ts';
import { askReplicaStatus, followsOneLeader } from '../raft/replica/status.ts';
import { RAFT_KV_BUGS } from './bugs.ts';
import { RAFT_KV_MEMBERSHIP } from './membership.ts';
import { createRaftKv } from './node.ts';
import { RAFT_KV_OPTIONS } from './settings.ts';

export const raftKv: System = {
  name: 'raft-kv',
  summary: 'Key–value store replicated by Raft, with linearizable reads and client sessions',
  roles: ['leader', 'follower', 'candidate', 'pre-candidate'],
  moments: [
    ...REPLICA_MOMENTS,
    { name: 'answer', summary: 'a write is acknowledged', event: 'sends write_ok' },
  ],
  nodes: { default: 5, minimum: 1 },
  implementation: { kind: 'program', create: createRaftKv, lateRequests: true },
  workloads: ['register', 'append', 'json-kv'],
  gateWorkloads: ['register', 'append'],
  hunts: {
    variantWorkloads: ['json-kv'],
    variants: [{ options: { sessionsMax: 6 } }, { workload: 'json-kv' }],
    reads: () => [{ type: 'read', key: 'k1' }],
  },
  progress:
    'A majority of nodes are up, with writable disks, and reach each other within an election timeout.',
  // A replica whose journal fails its checksums does not start; one that forgot what it had
  // promised would do harm.
  disks: { damaged: 'minority', forgotten: 'none' },
  progressCore: 'majority',
  membership: RAFT_KV_MEMBERSHIP,
  versions: { names: ['1', '2'] },
  alerts: REPLICA_ALERTS,
  bugs: RAFT_KV_BUGS,
  invariants: RAFT_INVARIANTS,
  options: RAFT_KV_OPTIONS,
  openClient: openKvClient,
  status: askReplicaStatus,
  isReady: followsOneLeader,
};
