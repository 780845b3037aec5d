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
  summary: 'Redlock over independent stores, with a protected store',
  roles: ['lock-store', 'store'],
  moments: [
    { name: 'sync', summary: 'a disk sync starts', event: 'syncs' },
    { name: 'set', summary: 'a lock is requested from the stores', event: 'sends set' },
    { name: 'raise', summary: 'a new token is sent to the stores', event: 'sends raise' },
    { name: 'grant', summary: 'a lock is granted', event: 'sends acquire_ok' },
  ],
  nodes: { default: 6, minimum: 2 },
  implementation: { kind: 'program', create: createRedlock },
  workloads: ['lock', 'lease', 'fenced-register'],
  progress:
    'A majority of the lock stores (all nodes but the last) are up and connected, with writable disks. Protected reads and writes also need the last node.',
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
