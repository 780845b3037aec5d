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
    breaks:
      'Live nodes are eventually seen as alive. Bug: a node does not refute reports of its death.',
    nemesis: ['pause'],
  },
  {
    ...common,
    name: 'push-only',
    breaks: 'Every node eventually has every message. Bug: only a message’s origin sends it.',
    nemesis: ['kill'],
  },
  {
    ...common,
    name: 'gaps-skipped',
    breaks:
      'A node has a gapless prefix of each origin’s chunks. Bug: out-of-order chunks are counted too.',
    nemesis: ['loss', 'packet'],
  },
  {
    ...common,
    name: 'unsynced-chunks',
    breaks: 'A node has the chunks that it advertises. Bug: it advertises them before syncing.',
    nemesis: ['kill'],
  },
  {
    ...common,
    name: 'one-copy',
    breaks: 'Acknowledged messages are on a majority of disks. Bug: one disk is enough.',
    nemesis: ['disk', 'kill'],
  },
];
