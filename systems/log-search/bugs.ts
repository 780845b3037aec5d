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
      'Who has taken a line keeps it until the next one has it: it is sent once, and forgotten.',
    nemesis: ['partition', 'kill'],
  },
  {
    ...searching,
    name: 'delivered-twice',
    breaks: 'A line that comes twice is there once: it is taken for another one.',
    nemesis: ['loss'],
  },
  {
    ...searching,
    name: 'unsynced-state',
    breaks: 'What is acknowledged outlives a crash: agents and shards do not wait for their disks.',
    nemesis: ['kill'],
  },
  {
    ...searching,
    name: 'partial-answer',
    breaks: 'A search returns what all shards have together: more than half of them will do.',
    nemesis: ['partition'],
  },
  {
    ...searching,
    name: 'forgotten-deletion',
    breaks: 'What is deleted is never found: a shard that crashed has no mark of it.',
    nemesis: ['kill'],
  },
];
