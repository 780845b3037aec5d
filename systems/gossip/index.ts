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
  summary: 'Peers without a centre that tell each other everything, and notice who is gone',
  roles: ['peer'],
  moments: [
    { name: 'sync', summary: 'a node begins to sync its disk', event: 'syncs' },
    {
      name: 'exchange',
      summary: 'a node compares itself with another one',
      event: 'sends exchange',
    },
    { name: 'ping', summary: 'a node asks another one whether it is there', event: 'sends ping' },
    { name: 'help', summary: 'a node that got no answer asks others', event: 'sends ping_request' },
  ],
  nodes: { default: 5, minimum: 1 },
  implementation: { kind: 'program', create: createGossip },
  workloads: ['broadcast', 'g-set'],
  progress: 'A majority of the nodes runs, their disks take writes, and they reach each other.',
  progressCore: 'majority',
  disks: { damaged: 'minority', forgotten: 'minority' },
  bugs: GOSSIP_BUGS,
  invariants: GOSSIP_INVARIANTS,
  options: GOSSIP_OPTIONS,
  openClient: openGossipClient,
  status: askingFor('members'),
  isReady: allAnswer,
};
