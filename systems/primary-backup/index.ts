// The registry entry of primary-backup.

import type { NodeId } from '../../src/node/types.ts';
import type { NodeStatus, System } from '../../src/system/system.ts';
import { openKvClient } from '../kv/client.ts';
import { REPLICA_MOMENTS } from '../raft/replica/moments.ts';
import { includeMajority } from '../replicated/group.ts';
import { askingFor } from '../replicated/status.ts';
import { PRIMARY_BACKUP_BUGS } from './bugs.ts';
import { PRIMARY_BACKUP_INVARIANTS } from './invariants.ts';
import { createPrimaryBackup } from './node.ts';
import { dataNodesOf, serviceOf } from './roles.ts';
import { PRIMARY_BACKUP_OPTIONS, promisesOf } from './settings.ts';
import { membersOf, type View, type Views } from './views.ts';

export const primaryBackup: System = {
  name: 'primary-backup',
  summary: 'Key–value store with a primary, backups and a view service',
  roles: ['primary', 'backup', 'spare', 'view-leader', 'view-follower'],
  moments: [
    ...REPLICA_MOMENTS,
    { name: 'hand-over', summary: 'a new primary sends its state', event: 'sends pb_state' },
    { name: 'view', summary: 'a new primary begins to serve', event: 'logs serves' },
    { name: 'answer', summary: 'a write is acknowledged', event: 'sends write_ok' },
  ],
  nodes: { default: 6, minimum: 5 },
  implementation: { kind: 'program', create: createPrimaryBackup, lateRequests: true },
  workloads: ['register', 'append', 'json-kv'],
  hunts: {
    variantWorkloads: ['json-kv'],
    variants: [
      { options: { compactCharacters: 500, sessionsMax: 6 } },
      { workload: 'json-kv' },
      { options: { backups: 'asynchronous' } },
    ],
  },
  progress:
    'A majority of the first three nodes and a member of the last established view are up and connected, with writable disks.',
  progressCore: (_options, nodes) => (core, statuses) =>
    includeMajority(core, serviceOf(nodes)) &&
    lastMembers(nodes, statuses).some((node) => core.includes(node)),
  bugs: PRIMARY_BACKUP_BUGS,
  invariants: PRIMARY_BACKUP_INVARIANTS,
  options: PRIMARY_BACKUP_OPTIONS,
  promises: promisesOf,
  // A client of the key–value store, which knows the data nodes alone.
  openClient(context) {
    const nodes = dataNodesOf(context.nodes);
    const home = nodes[context.process % nodes.length] as NodeId;
    return openKvClient({ ...context, nodes, home });
  },
  status: askingFor('term', 'applied', 'named', 'established', 'view', 'lost'),
  isReady,
};

/**
 * Who belongs to the last view that was established, and so has everything; as long as the service
 * does not tell, it could be any.
 */
function lastMembers(
  nodes: readonly NodeId[],
  statuses: ReadonlyMap<NodeId, NodeStatus | null>,
): readonly NodeId[] {
  const told = [...statuses.values()].flatMap(
    (status) => (status?.details['established'] ?? []) as View | [],
  );
  const [last] = told.sort((a, b) => b.number - a.number);
  return last === undefined ? dataNodesOf(nodes) : membersOf(last);
}

/** The latest view is established, and its primary serves. */
function isReady(statuses: ReadonlyMap<string, NodeStatus | null>): boolean {
  const all = [...statuses.values()];
  const leader = all.find((status) => status?.role === 'view-leader');
  const { named, established } = (leader?.details ?? {}) as Partial<Views>;
  const primary = all.find(
    (status) => status?.role === 'primary' && status.details['view'] === named?.number,
  );
  return primary !== undefined && named?.number === established?.number;
}
