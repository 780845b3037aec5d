// The registry entry of log-broker.

import type { System } from '../../src/system/system.ts';
import { RAFT_INVARIANTS } from '../raft/invariants/invariants.ts';
import { REPLICA_ALERTS } from '../raft/replica/alerts.ts';
import { REPLICA_MOMENTS } from '../raft/replica/moments.ts';
import { askReplicaStatus, followsOneLeader } from '../raft/replica/status.ts';
import { LOG_BROKER_BUGS } from './bugs.ts';
import { openBrokerClient } from './client.ts';
import { createLogBroker } from './node.ts';
import { LOG_BROKER_OPTIONS } from './settings.ts';

export const logBroker: System = {
  name: 'log-broker',
  summary: 'Replicated message logs with producers, consumer groups and retention',
  roles: ['leader', 'follower', 'candidate', 'pre-candidate'],
  moments: [
    ...REPLICA_MOMENTS,
    { name: 'answer', summary: 'a message is acknowledged', event: 'sends send_ok' },
    { name: 'fetch', summary: 'a consumer receives messages', event: 'sends fetch_ok' },
  ],
  nodes: { default: 5, minimum: 1 },
  implementation: { kind: 'program', create: createLogBroker, lateRequests: true },
  workloads: ['kafka'],
  hunts: {
    variants: [{ options: { sessionsMax: 6, retained: 5 } }],
    reads: () => [{ type: 'committed', group: 'alone', keys: ['k1'] }],
  },
  progress:
    'A majority of nodes are up, with writable disks, and reach each other within an election timeout.',
  progressCore: 'majority',
  // As of every replica.
  disks: { damaged: 'minority', forgotten: 'none' },
  alerts: REPLICA_ALERTS,
  bugs: LOG_BROKER_BUGS,
  invariants: RAFT_INVARIANTS,
  options: LOG_BROKER_OPTIONS,
  openClient: openBrokerClient,
  status: askReplicaStatus,
  isReady: followsOneLeader,
};
