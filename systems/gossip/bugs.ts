// The planted bugs: what each breaks and what finds it.

import type { PlantedBug } from '../../src/system/system.ts';

const common = {
  workload: 'broadcast',
  seedsMax: 20,
  settings: { nodes: 5, rate: 100, concurrency: 10, timeLimitMs: 15_000 },
};

export const GOSSIP_BUGS: readonly PlantedBug[] = [
  {
    ...common,
    name: 'no-refutation',
    breaks: 'Whoever lives comes to be known as alive: it does not contradict those who bury it.',
    nemesis: ['pause'],
  },
  {
    ...common,
    name: 'push-only',
    breaks: 'Everybody comes to have everything: nobody is given what it lacks but by its origin.',
    nemesis: ['kill'],
  },
  {
    ...common,
    name: 'gaps-skipped',
    breaks:
      'Of every origin a node has the first so many chunks: one that comes before its turn is counted, too.',
    nemesis: ['loss', 'packet'],
  },
  {
    ...common,
    name: 'unsynced-chunks',
    breaks: 'A node has what it says to have: it says so before its disk does.',
    nemesis: ['kill'],
  },
  {
    ...common,
    name: 'one-copy',
    breaks: 'What counts is on a majority of the disks: that of one node is taken for enough.',
    nemesis: ['disk', 'kill'],
  },
];
