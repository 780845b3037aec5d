// The registry entry of file-store.

import type { System } from '../../src/system/system.ts';
import { REPLICA_MOMENTS } from '../raft/replica/moments.ts';
import { followsOneLeader, readReplicaStatus } from '../raft/replica/status.ts';
import { statusOf } from '../wire/status.ts';
import { FILE_STORE_BUGS } from './bugs.ts';
import { openFileClient } from './client.ts';
import { FILE_STORE_INVARIANTS } from './invariants.ts';
import { createFileStore } from './node.ts';
import { FILE_STORE_OPTIONS } from './settings.ts';

export const fileStore: System = {
  name: 'file-store',
  summary: 'Distributed file system with replicated metadata and append-only chunks',
  roles: ['leader', 'follower', 'candidate', 'pre-candidate'],
  moments: [
    ...REPLICA_MOMENTS,
    { name: 'store', summary: 'a primary replicates a record', event: 'sends store' },
    { name: 'copy', summary: 'a node requests a copy of a chunk', event: 'sends copy' },
    { name: 'answer', summary: 'an append is acknowledged', event: 'sends append_ok' },
  ],
  nodes: { default: 5, minimum: 1 },
  implementation: { kind: 'program', create: createFileStore },
  workloads: ['files'],
  hunts: { variants: [{ options: { chunksMax: 3, chunkRecords: 2 } }] },
  progress: 'A majority of nodes are up and connected, with writable disks.',
  progressCore: 'majority',
  // Each chunk is on the disks of a majority.
  disks: { damaged: 'minority', forgotten: 'none' },
  bugs: FILE_STORE_BUGS,
  invariants: FILE_STORE_INVARIANTS,
  options: FILE_STORE_OPTIONS,
  openClient: openFileClient,
  async status(access, timeoutMs) {
    const told = await statusOf(access, timeoutMs);
    return told && readReplicaStatus(told, ['unsettled', 'orphans']);
  },
  isReady: followsOneLeader,
};
