// The planted bugs: what each breaks and what finds it.

import type { PlantedBug } from '../../src/system/system.ts';

const settings = { nodes: 5, rate: 200, concurrency: 10, timeLimitMs: 20_000 } as const;

export const SHARDED_COUNTER_BUGS: readonly PlantedBug[] = [
  {
    name: 'missing-bucket',
    breaks: 'A read has all buckets: it does without the last one.',
    workload: 'counter',
    nemesis: ['partition'],
    seedsMax: 20,
    settings,
  },
  {
    name: 'count-from-zero',
    breaks: 'A part only grows: after a crash a node counts from zero again.',
    workload: 'pn-counter',
    nemesis: ['kill'],
    seedsMax: 20,
    settings: { ...settings, options: { scheme: 'pn-counter' } },
  },
  {
    name: 'merge-adds',
    breaks:
      'What comes twice counts once: a node adds what it hears to what it knows, instead of taking the larger.',
    workload: 'g-counter',
    nemesis: ['partition'],
    seedsMax: 20,
    settings: { ...settings, options: { scheme: 'g-counter' } },
  },
  {
    name: 'one-sum',
    breaks:
      'What is taken away is counted like what is added: one sum goes up and down, and the larger one wins.',
    workload: 'pn-counter',
    nemesis: ['partition'],
    seedsMax: 20,
    settings: { ...settings, options: { scheme: 'tree' } },
  },
  {
    name: 'unsynced-add',
    breaks:
      'Whoever adds sees it: it is acknowledged before it is on the disk, from which reads come.',
    workload: 'counter',
    nemesis: ['kill'],
    seedsMax: 20,
    settings: { ...settings, rate: 500, concurrency: 30, nodes: 3 },
  },
];
