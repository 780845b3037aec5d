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
      'A message goes with what it tells of: it is sent once that is on disk, and nobody sends it again.',
    nemesis: ['partition', 'kill'],
  },
  {
    ...common,
    name: 'delivered-twice',
    breaks: 'What comes twice counts once: a message that is sent again is taken for another one.',
    nemesis: ['loss'],
  },
  {
    ...common,
    name: 'no-compensation',
    breaks:
      'What was done is undone where the rest is refused: the order is only marked cancelled.',
    nemesis: ['partition'],
  },
  {
    ...common,
    name: 'no-limit',
    breaks: 'A place gives no more than it has: it does not look.',
    nemesis: ['partition'],
  },
  {
    ...common,
    name: 'unsynced-state',
    breaks: 'Nobody hears of what a crash takes back: messages leave before the disk knows.',
    nemesis: ['kill'],
  },
];
