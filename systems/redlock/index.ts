// The registry entry of redlock.

import type { NodeStatus, System } from '../../src/system/system.ts';
import { lockNodesOf, storeOf } from '../protected-store/roles.ts';
import { includeMajority } from '../replicated/group.ts';
import { askingFor } from '../replicated/status.ts';
import { REDLOCK_BUGS } from './bugs.ts';
import { openRedlockClient } from './client.ts';
import { REDLOCK_INVARIANTS } from './invariants.ts';
import { createRedlock } from './node.ts';
import { ASSUMPTIONS, REDLOCK_OPTIONS } from './settings.ts';

export const redlock: System = {
  name: 'redlock',
  summary: 'A lock over stores that know nothing of each other, and a store that it protects',
  roles: ['lock-store', 'store'],
  moments: [
    { name: 'sync', summary: 'a node begins to sync its disk', event: 'syncs' },
    { name: 'set', summary: 'the stores are asked for a lock', event: 'sends set' },
    { name: 'raise', summary: 'the stores are told of a new token', event: 'sends raise' },
    { name: 'grant', summary: 'a client is told that it has a lock', event: 'sends acquire_ok' },
  ],
  nodes: { default: 6, minimum: 2 },
  implementation: { kind: 'program', create: createRedlock },
  workloads: ['lock', 'lease', 'fenced-register'],
  progress:
    'A majority of the nodes but the last runs, their disks take writes, and they reach each other; for protected reads and writes the last node runs, the store.',
  disks: { damaged: 'minority', forgotten: 'none', onlyCopies: (nodes) => [storeOf(nodes)] },
  bugs: REDLOCK_BUGS,
  invariants: REDLOCK_INVARIANTS,
  options: REDLOCK_OPTIONS,
  assumes: () => ASSUMPTIONS,
  openClient: openRedlockClient,
  status: askingFor(),
  isReady,
};

/** The store answers, and a majority of the others: one whose disk is damaged never will. */
function isReady(statuses: ReadonlyMap<string, NodeStatus | null>): boolean {
  const nodes = [...statuses.keys()];
  const answering = nodes.filter((node) => statuses.get(node) !== null);
  return answering.includes(storeOf(nodes)) && includeMajority(answering, lockNodesOf(nodes));
}
