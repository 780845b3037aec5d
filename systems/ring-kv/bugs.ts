// The planted bugs: what each breaks and what finds it.

import type { PlantedBug } from '../../src/system/system.ts';

const settings = { nodes: 5, rate: 300, concurrency: 20, timeLimitMs: 20_000 };
const moving = { workload: 'rebalancing', seedsMax: 20, settings } as const;

export const RING_KV_BUGS: readonly PlantedBug[] = [
  {
    ...moving,
    name: 'new-owners-at-once',
    breaks:
      'While a range moves those who had it are asked, too: it is read and written at its new owners as soon as a node has joined.',
    nemesis: [],
  },
  {
    ...moving,
    name: 'no-fence',
    breaks:
      'Who gives a range away serves nobody who goes by the ring of before: it does, and what it takes is lost.',
    nemesis: ['partition'],
  },
  {
    ...moving,
    name: 'one-donor',
    breaks: 'What moves is the latest of a quorum of owners: one of them is asked.',
    nemesis: ['partition'],
  },
  {
    ...moving,
    name: 'unsynced-store',
    breaks: 'An owner that has a version keeps it: it says so before its disk does.',
    nemesis: ['kill'],
  },
  {
    ...moving,
    name: 'volatile-ring',
    breaks: 'An owner has a ring on its disk before it answers by it: it has none there.',
    nemesis: ['kill'],
    settings: { ...settings, options: { loads: 'bounded' } },
  },
  {
    ...moving,
    name: 'by-remainder',
    breaks:
      'Who joins takes its part, and nothing else moves: ranges are counted off among the nodes.',
    nemesis: [],
  },
  {
    ...moving,
    name: 'crowded',
    breaks: 'No node has more than its bound: nobody who has enough is passed over.',
    nemesis: [],
    settings: { ...settings, options: { copies: 1, loads: 'bounded', tokens: 16 } },
  },
];
