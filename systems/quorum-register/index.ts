// The registry entry of quorum-register.

import type { System } from '../../src/system/system.ts';
import { openingRegisterClients } from '../registers/client.ts';
import { allAnswer, askingFor } from '../replicated/status.ts';
import { QUORUM_REGISTER_BUGS } from './bugs.ts';
import { QUORUM_REGISTER_INVARIANTS } from './invariants.ts';
import { createQuorumRegister } from './node.ts';
import { majorityOf, promisesOf, QUORUM_REGISTER_OPTIONS, settingsOf } from './settings.ts';

export const quorumRegister: System = {
  name: 'quorum-register',
  summary: 'Leaderless registers with quorum reads and writes',
  roles: ['replica'],
  moments: [
    { name: 'sync', summary: 'a disk sync starts', event: 'syncs' },
    { name: 'question', summary: 'a node requests the latest version', event: 'sends latest' },
    { name: 'store', summary: 'a node replicates a version', event: 'sends store' },
    { name: 'answer', summary: 'a write is acknowledged', event: 'sends write_ok' },
  ],
  nodes: { default: 5, minimum: 1 },
  implementation: { kind: 'program', create: createQuorumRegister },
  workloads: ['register', 'eventual'],
  hunts: {
    variants: [
      { options: { compactCharacters: 500 } },
      { options: { copies: 3 } },
      { options: { copies: 3, R: 1, W: 3 } },
      { options: { promise: 'regular' } },
      { options: { promise: 'eventual' }, workload: 'eventual' },
      { options: { promise: 'eventual', copies: 2, sloppy: 'yes' }, workload: 'eventual' },
    ],
    reads: () => [{ type: 'read', key: 'k1' }],
  },
  progress: 'A majority of nodes are up and connected, with writable disks.',
  progressCore: (options, { length }) => {
    const { copies, readQuorum, writeQuorum } = settingsOf(options, length);
    const isSpread = copies === length && Math.max(readQuorum, writeQuorum) <= majorityOf(length);
    return isSpread ? 'majority' : 'all';
  },
  bugs: QUORUM_REGISTER_BUGS,
  invariants: QUORUM_REGISTER_INVARIANTS,
  options: QUORUM_REGISTER_OPTIONS,
  promises: promisesOf,
  openClient: openingRegisterClients({ read: false, write: true }),
  status: askingFor('keys'),
  isReady: allAnswer,
};
