// The planted bugs: what each breaks and what finds it.

import type { PlantedBug } from '../../src/system/system.ts';

const searching = {
  workload: 'searching',
  seedsMax: 20,
  settings: { nodes: 5, rate: 100, concurrency: 10, timeLimitMs: 15_000 },
} as const;

export const LOG_SEARCH_BUGS: readonly PlantedBug[] = [
  {
    ...searching,
    name: 'sent-once',
    breaks:
      'A node keeps a line until the next node has it. Bug: it sends the line once and forgets it.',
    nemesis: ['partition', 'kill'],
  },
  {
    ...searching,
    name: 'delivered-twice',
    breaks: 'A redelivered line is indexed once. Bug: it is treated as new.',
    nemesis: ['loss'],
  },
  {
    ...searching,
    name: 'unsynced-state',
    breaks: 'Acknowledged lines survive a crash. Bug: agents and shards do not wait for the sync.',
    nemesis: ['kill'],
  },
  {
    ...searching,
    name: 'partial-answer',
    breaks: 'A search covers all shards. Bug: a majority is enough.',
    nemesis: ['partition'],
  },
  {
    ...searching,
    name: 'forgotten-deletion',
    breaks: 'Deleted lines are never found. Bug: a crash loses a shard’s tombstones.',
    nemesis: ['kill'],
  },
];
