// The registry entry of lock-server.

import type { NodeAccess } from '../../src/system/node-access.ts';
import type { NodeStatus, System } from '../../src/system/system.ts';
import { storeOf } from '../protected-store/roles.ts';
import { REPLICA_ALERTS } from '../raft/replica/alerts.ts';
import { REPLICA_MOMENTS } from '../raft/replica/moments.ts';
import { followsOneLeader, readReplicaStatus } from '../raft/replica/status.ts';
import { statusOf } from '../wire/status.ts';
import { LOCK_SERVER_BUGS } from './bugs.ts';
import { openLockClient } from './client.ts';
import { LOCK_SERVER_INVARIANTS } from './invariants/invariants.ts';
import { createLockServer } from './node.ts';
import { LOCK_SERVER_OPTIONS } from './settings.ts';

export const lockServer: System = {
  name: 'lock-server',
  summary: 'Lock service with sessions, leases, fencing tokens and a protected store',
  roles: ['leader', 'follower', 'candidate', 'pre-candidate', 'store'],
  targets: [{ name: 'lock-holder', summary: 'the clients that hold a lock', kind: 'clients' }],
  moments: [
    ...REPLICA_MOMENTS,
    { name: 'grant', summary: 'a lock is granted', event: 'sends acquire_ok' },
    { name: 'lease-end', summary: 'a lease expires', event: 'logs lease-ran-out' },
  ],
  nodes: { default: 4, minimum: 2 },
  implementation: { kind: 'program', create: createLockServer, lateRequests: true },
  workloads: ['lock', 'fenced-register', 'lock-queue', 'lease'],
  gateWorkloads: ['lock', 'fenced-register', 'lease', 'lock-queue'],
  hunts: {
    variants: [{ options: { ordering: 'timestamp' }, needsSteadyClocks: true }],
    reads: (node, nodes) => (node === storeOf(nodes) ? [] : [{ type: 'holder', lock: 'lock1' }]),
  },
  progress:
    'A majority of the lock nodes (all but the last) are up, with writable disks, and reach each other within an election timeout. Protected reads and writes also need the last node, the store.',
  // As of every replica; the protected store is a single one.
  disks: { damaged: 'minority', forgotten: 'none', onlyCopies: (nodes) => [storeOf(nodes)] },
  alerts: [
    ...REPLICA_ALERTS.filter(({ name }) => name !== 'slow-answers'),
    // The slowest answers are always slow: they are to those who wait for a lock.
    { name: 'slow-answers', rule: 'quantile(0.5, answer_seconds) > 0.005 for 1s' },
  ],
  bugs: LOCK_SERVER_BUGS,
  invariants: LOCK_SERVER_INVARIANTS,
  options: LOCK_SERVER_OPTIONS,
  openClient: openLockClient,
  status: askStatus,
  isReady,
};

async function askStatus(access: NodeAccess, timeoutMs: number): Promise<NodeStatus | null> {
  const told = await statusOf(access, timeoutMs);
  if (told === null) return null;
  const { role, cells, holders } = told;
  if (role === 'store') return { role, leader: null, details: { cells: cells ?? null } };
  const status = readReplicaStatus(told, ['locks', 'sessions']);
  if (status === null || !Array.isArray(holders) || holders.length === 0) return status;
  return { ...status, targets: { 'lock-holder': { clients: holders.map(String) } } };
}

/** The store answers, and a majority of the others follows one leader. */
function isReady(statuses: ReadonlyMap<string, NodeStatus | null>): boolean {
  const store = storeOf([...statuses.keys()]);
  const voters = new Map([...statuses].filter(([node]) => node !== store));
  return statuses.get(store)?.role === 'store' && followsOneLeader(voters);
}
