// The registry entry of zab-kv.

import type { NodeAccess } from '../../src/system/node-access.ts';
import type { NodeStatus, System } from '../../src/system/system.ts';
import { openKvClient } from '../kv/client.ts';
import { openLockClient } from '../kv/lock-client.ts';
import { openWatchingClient } from '../kv/watching-client.ts';
import { followOneLeader, readStatus } from '../replicated/status.ts';
import { statusOf } from '../wire/status.ts';
import { ZAB_KV_BUGS } from './bugs.ts';
import { ZAB_KV_INVARIANTS } from './invariants.ts';
import { createZabKv } from './node.ts';
import { promisesOf, ZAB_KV_OPTIONS } from './settings.ts';

const CLIENTS: Readonly<Record<string, System['openClient']>> = {
  lock: openLockClient,
  watch: openWatchingClient,
};

export const zabKv: System = {
  name: 'zab-kv',
  summary: 'ZooKeeper-style key–value store with reads on any node, watches and locks',
  roles: ['leader', 'follower', 'looking'],
  moments: [
    { name: 'sync', summary: 'a disk sync starts', event: 'syncs' },
    { name: 'election', summary: 'a node begins to lead', event: 'logs leading' },
    { name: 'new-epoch', summary: 'a leader proposes a new epoch', event: 'sends zab_new_epoch' },
    { name: 'new-leader', summary: 'a leader sends its history', event: 'sends zab_new_leader' },
    { name: 'proposal', summary: 'a leader proposes', event: 'sends zab_propose' },
    { name: 'commit', summary: 'a leader commits a proposal', event: 'sends zab_commit' },
    { name: 'answer', summary: 'a write is acknowledged', event: 'sends write_ok' },
  ],
  nodes: { default: 5, minimum: 1 },
  implementation: { kind: 'program', create: createZabKv, lateRequests: true },
  workloads: ['register', 'watch', 'lock', 'json-kv'],
  hunts: {
    variantWorkloads: ['json-kv'],
    variants: [
      { options: { sessionsMax: 6 } },
      { workload: 'json-kv' },
      { options: { reads: 'local' }, workload: 'register' },
    ],
    reads: () => [{ type: 'read', key: 'k1' }],
  },
  progress:
    'A majority of nodes are up, with writable disks, and reach each other within patienceMs.',
  progressCore: 'majority',
  // A node whose journal is damaged does not start; one that forgot its promises would do harm.
  disks: { damaged: 'minority', forgotten: 'none' },
  bugs: ZAB_KV_BUGS,
  invariants: ZAB_KV_INVARIANTS,
  options: ZAB_KV_OPTIONS,
  promises: promisesOf,
  openClient: (context) => (CLIENTS[context.workload] ?? openKvClient)(context),
  status: askStatus,
  isReady: (statuses) => followOneLeader(statuses, 'epoch'),
};

async function askStatus(access: NodeAccess, timeoutMs: number): Promise<NodeStatus | null> {
  const told = await statusOf(access, timeoutMs);
  return told && readStatus(told, ['epoch', 'last', 'delivered', 'snapshot']);
}
