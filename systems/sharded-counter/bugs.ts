// The planted bugs: what each breaks and what finds it.

import type { PlantedBug } from '../../src/system/system.ts';

const settings = { nodes: 5, rate: 200, concurrency: 10, timeLimitMs: 20_000 } as const;

export const SHARDED_COUNTER_BUGS: readonly PlantedBug[] = [
  {
    name: 'missing-bucket',
    breaks: 'A read includes all buckets. Bug: it omits the last one.',
    workload: 'counter',
    nemesis: ['partition'],
    seedsMax: 20,
    settings,
  },
  {
    name: 'count-from-zero',
    breaks: 'A partial count only grows. Bug: it restarts from zero after a crash.',
    workload: 'pn-counter',
    nemesis: ['kill'],
    seedsMax: 20,
    settings: { ...settings, options: { scheme: 'pn-counter' } },
  },
  {
    name: 'merge-adds',
    breaks: 'Merging is idempotent. Bug: a node adds counts instead of taking the maximum.',
    workload: 'g-counter',
    nemesis: ['partition'],
    seedsMax: 20,
    settings: { ...settings, options: { scheme: 'g-counter' } },
  },
  {
    name: 'one-sum',
    breaks:
      'Decrements count like increments. Bug: both share one sum, which is merged by maximum.',
    workload: 'pn-counter',
    nemesis: ['partition'],
    seedsMax: 20,
    settings: { ...settings, options: { scheme: 'tree' } },
  },
  {
    name: 'unsynced-add',
    breaks:
      'A client reads its own additions. Bug: they are acknowledged before the sync, and reads come from disk.',
    workload: 'counter',
    nemesis: ['kill'],
    seedsMax: 20,
    settings: { ...settings, rate: 500, concurrency: 30, nodes: 3 },
  },
];
