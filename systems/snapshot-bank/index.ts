// The registry entry of snapshot-bank.

import type { System } from '../../src/system/system.ts';
import { allAnswer, askingFor } from '../replicated/status.ts';
import { SNAPSHOT_BANK_BUGS } from './bugs.ts';
import { openBankClient } from './client.ts';
import { SNAPSHOT_BANK_INVARIANTS } from './invariants.ts';
import { createSnapshotBank } from './node.ts';

export const snapshotBank: System = {
  name: 'snapshot-bank',
  summary: 'Sharded accounts with Chandy–Lamport snapshots',
  roles: ['branch'],
  moments: [
    { name: 'sync', summary: 'a disk sync starts', event: 'syncs' },
    { name: 'money', summary: 'money is sent to another node', event: 'sends money' },
    { name: 'marker', summary: 'a node sends snapshot markers', event: 'sends marker' },
    { name: 'part', summary: 'a node has recorded its part of a snapshot', event: 'sends part' },
    { name: 'answer', summary: 'a transfer is acknowledged', event: 'sends transfer_ok' },
  ],
  nodes: { default: 5, minimum: 1 },
  implementation: { kind: 'program', create: createSnapshotBank },
  workloads: ['bank'],
  hunts: { variants: [{ settings: { negativeBalances: true } }], reads: () => [{ type: 'read' }] },
  progress: 'All nodes are up and connected, with writable disks.',
  bugs: SNAPSHOT_BANK_BUGS,
  invariants: SNAPSHOT_BANK_INVARIANTS,
  openClient: openBankClient,
  status: askingFor('snapshots'),
  isReady: allAnswer,
};
