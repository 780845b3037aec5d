// The registry entry of gossip.

import type { System } from '../../src/system/system.ts';
import { allAnswer, askingFor } from '../replicated/status.ts';
import { GOSSIP_BUGS } from './bugs.ts';
import { openGossipClient } from './client.ts';
import { GOSSIP_INVARIANTS } from './invariants.ts';
import { createGossip } from './node.ts';
import { GOSSIP_OPTIONS } from './settings.ts';

export const gossip: System = {
  name: 'gossip',
  summary: 'Gossip between peers, with failure detection',
  roles: ['peer'],
  moments: [
    { name: 'sync', summary: 'a disk sync starts', event: 'syncs' },
    {
      name: 'exchange',
      summary: 'a node starts an anti-entropy exchange',
      event: 'sends exchange',
    },
    { name: 'ping', summary: 'a node pings a peer', event: 'sends ping' },
    { name: 'help', summary: 'a node requests indirect pings', event: 'sends ping_request' },
  ],
  nodes: { default: 5, minimum: 1 },
  implementation: { kind: 'program', create: createGossip },
  workloads: ['broadcast', 'g-set'],
  hunts: { reads: () => [{ type: 'read' }] },
  progress: 'A majority of nodes are up and connected, with writable disks.',
  progressCore: 'majority',
  disks: { damaged: 'minority', forgotten: 'minority' },
  bugs: GOSSIP_BUGS,
  invariants: GOSSIP_INVARIANTS,
  options: GOSSIP_OPTIONS,
  openClient: openGossipClient,
  status: askingFor('members'),
  isReady: allAnswer,
};
