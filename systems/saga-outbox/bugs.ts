// The planted bugs: what each breaks and what finds it.

import type { PlantedBug } from '../../src/system/system.ts';

const common = {
  workload: 'saga',
  seedsMax: 20,
  settings: { nodes: 5, rate: 100, concurrency: 10, timeLimitMs: 15_000 },
};

export const SAGA_OUTBOX_BUGS: readonly PlantedBug[] = [
  {
    ...common,
    name: 'no-outbox',
    breaks:
      'A message is persisted with its state change. Bug: it is sent once after the sync and never retried.',
    nemesis: ['partition', 'kill'],
  },
  {
    ...common,
    name: 'delivered-twice',
    breaks: 'A redelivered message counts once. Bug: it is treated as new.',
    nemesis: ['loss'],
  },
  {
    ...common,
    name: 'no-compensation',
    breaks:
      'Completed steps are compensated if another is refused. Bug: the order is only marked cancelled.',
    nemesis: ['partition'],
  },
  {
    ...common,
    name: 'no-limit',
    breaks: 'Stock never goes negative. Bug: it is not checked.',
    nemesis: ['partition'],
  },
  {
    ...common,
    name: 'unsynced-state',
    breaks: 'Messages describe only durable state. Bug: they are sent before the sync.',
    nemesis: ['kill'],
  },
];
