// The registry entry of paxos-kv.

import type { System } from '../../src/system/system.ts';
import { openKvClient } from '../kv/client.ts';
import { askingFor, followOneLeader } from '../replicated/status.ts';
import { PAXOS_KV_BUGS } from './bugs.ts';
import { PAXOS_KV_INVARIANTS } from './invariants.ts';
import { createPaxosKv } from './node.ts';
import { PAXOS_KV_OPTIONS } from './settings.ts';

export const paxosKv: System = {
  name: 'paxos-kv',
  summary: 'Key–value store replicated by Multi-Paxos, with quorum or lease reads',
  roles: ['leader', 'follower', 'candidate'],
  moments: [
    { name: 'sync', summary: 'a disk sync starts', event: 'syncs' },
    { name: 'prepare', summary: 'a candidate requests promises', event: 'sends paxos_prepare' },
    { name: 'promise', summary: 'an acceptor promises', event: 'sends paxos_promised' },
    { name: 'election', summary: 'a leader is elected', event: 'logs became-leader' },
    { name: 'accept', summary: 'the leader proposes values', event: 'sends paxos_accept' },
    { name: 'vote', summary: 'an acceptor has voted', event: 'sends paxos_accepted' },
    { name: 'snapshot', summary: 'a node sends a snapshot', event: 'sends paxos_snapshot' },
    { name: 'answer', summary: 'a write is acknowledged', event: 'sends write_ok' },
  ],
  nodes: { default: 5, minimum: 1 },
  implementation: { kind: 'program', create: createPaxosKv, lateRequests: true },
  workloads: ['register', 'append', 'json-kv'],
  hunts: {
    variantWorkloads: ['json-kv'],
    variants: [{ options: { sessionsMax: 6 } }, { workload: 'json-kv' }],
  },
  progress: 'A majority of nodes are up, with writable disks, and reach each other within a lease.',
  progressCore: 'majority',
  // A replica whose ledger is damaged does not start; one that forgot its promises would do harm.
  disks: { damaged: 'minority', forgotten: 'none' },
  bugs: PAXOS_KV_BUGS,
  invariants: PAXOS_KV_INVARIANTS,
  options: PAXOS_KV_OPTIONS,
  openClient: openKvClient,
  status: askingFor('ballot', 'applied'),
  isReady: (statuses) => followOneLeader(statuses, 'ballot'),
};
