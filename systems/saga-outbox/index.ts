// The registry entry of saga-outbox.

import type { System } from '../../src/system/system.ts';
import { allAnswer, askingFor } from '../replicated/status.ts';
import { SAGA_OUTBOX_BUGS } from './bugs.ts';
import { openSagaClient } from './client.ts';
import { SAGA_OUTBOX_INVARIANTS } from './invariants.ts';
import { createSagaOutbox } from './node.ts';

export const sagaOutbox: System = {
  name: 'saga-outbox',
  summary: 'Sagas with a transactional outbox: services complete or compensate orders',
  roles: ['orders', 'places'],
  moments: [
    { name: 'sync', summary: 'a disk sync starts', event: 'syncs' },
    { name: 'take', summary: 'stock is requested', event: 'sends take' },
    { name: 'give-back', summary: 'a step is compensated', event: 'sends give-back' },
    { name: 'answer', summary: 'an order is accepted', event: 'sends order_ok' },
  ],
  nodes: { default: 5, minimum: 2 },
  implementation: { kind: 'program', create: createSagaOutbox },
  workloads: ['saga'],
  progress: 'All nodes are up and connected, with writable disks.',
  alerts: [
    { name: 'node-down', rule: 'up < 1 for 1s' },
    { name: 'outbox-full', rule: 'messages_waiting > 3 for 1s' },
  ],
  bugs: SAGA_OUTBOX_BUGS,
  invariants: SAGA_OUTBOX_INVARIANTS,
  openClient: openSagaClient,
  status: askingFor('open'),
  isReady: allAnswer,
};
