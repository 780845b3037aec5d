// The registry entry of snapshot-bank.

import type { System } from '../../src/system/system.ts';
import { allAnswer, askingFor } from '../replicated/status.ts';
import { SNAPSHOT_BANK_BUGS } from './bugs.ts';
import { openBankClient } from './client.ts';
import { SNAPSHOT_BANK_INVARIANTS } from './invariants.ts';
import { createSnapshotBank } from './node.ts';

export const snapshotBank: System = {
  name: 'snapshot-bank',
  summary: 'Accounts spread over nodes, and consistent cuts through all of them',
  roles: ['branch'],
  moments: [
    { name: 'sync', summary: 'a node begins to sync its disk', event: 'syncs' },
    { name: 'money', summary: 'money leaves for another node', event: 'sends money' },
    { name: 'marker', summary: 'a node tells the others of a snapshot', event: 'sends marker' },
    { name: 'part', summary: 'a node has recorded its part of a snapshot', event: 'sends part' },
    { name: 'answer', summary: 'a client is told of a transfer', event: 'sends transfer_ok' },
  ],
  nodes: { default: 5, minimum: 1 },
  implementation: { kind: 'program', create: createSnapshotBank },
  workloads: ['bank'],
  progress: 'All nodes run, their disks take writes, and they reach each other.',
  bugs: SNAPSHOT_BANK_BUGS,
  invariants: SNAPSHOT_BANK_INVARIANTS,
  openClient: openBankClient,
  status: askingFor('snapshots'),
  isReady: allAnswer,
};
