// The planted bugs: what each breaks and what finds it.

import type { PlantedBug } from '../../src/system/system.ts';

const common = {
  workload: 'bank',
  seedsMax: 20,
  settings: { nodes: 5, rate: 200, concurrency: 20, timeLimitMs: 15_000 },
};

export const SNAPSHOT_BANK_BUGS: readonly PlantedBug[] = [
  {
    ...common,
    name: 'links-not-recorded',
    breaks: 'A snapshot has what was under way: only the accounts are recorded, not the links.',
    nemesis: ['pause'],
  },
  {
    ...common,
    name: 'recorded-late',
    breaks:
      'A node records its state before it hears of anything after the cut: it does so when all markers are in.',
    nemesis: ['pause'],
  },
  {
    ...common,
    name: 'marker-late',
    breaks: 'After a node has recorded its state the marker comes first: money may go before it.',
    nemesis: ['pause'],
  },
  {
    ...common,
    name: 'delivered-twice',
    breaks: 'What was sent arrives once: a message that is sent again is taken for another one.',
    nemesis: ['loss'],
  },
  {
    ...common,
    name: 'unsynced-state',
    breaks: 'Money that has left is gone from its account: it leaves before the disk knows.',
    nemesis: ['kill'],
  },
];
