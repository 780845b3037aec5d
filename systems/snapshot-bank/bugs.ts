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
    breaks: 'A snapshot includes money in flight. Bug: only accounts are recorded, not channels.',
    nemesis: ['pause'],
  },
  {
    ...common,
    name: 'recorded-late',
    breaks: 'A node records its state at the first marker. Bug: it waits for all markers.',
    nemesis: ['pause'],
  },
  {
    ...common,
    name: 'marker-late',
    breaks: 'After recording its state, a node sends the marker first. Bug: money can precede it.',
    nemesis: ['pause'],
  },
  {
    ...common,
    name: 'delivered-twice',
    breaks: 'A message is delivered once. Bug: a retransmission is treated as new.',
    nemesis: ['loss'],
  },
  {
    ...common,
    name: 'unsynced-state',
    breaks: 'Sent money is durably debited. Bug: it is sent before the sync.',
    nemesis: ['kill'],
  },
];
