// The planted bugs: what each breaks and what finds it.

import type { PlantedBug } from '../../src/system/system.ts';

const settings = { nodes: 6, rate: 100, concurrency: 10, timeLimitMs: 20_000 } as const;

export const REDLOCK_BUGS: readonly PlantedBug[] = [
  {
    name: 'half-is-enough',
    breaks: 'Two holders would share a store: half of the stores are taken for enough.',
    workload: 'lock',
    nemesis: ['partition'],
    seedsMax: 20,
    settings: { ...settings, nodes: 5 },
  },
  {
    name: 'free-anything',
    breaks:
      'A lock is taken away by its holder alone: the stores do not look whose value it is that they remove.',
    workload: 'lock',
    nemesis: ['pause'],
    seedsMax: 20,
    settings,
  },
  {
    name: 'lease-from-answer',
    breaks:
      'A lease is over before the first store lets go: it is counted from the answers on, not from the question.',
    workload: 'lease',
    nemesis: ['pause', 'partition'],
    seedsMax: 20,
    settings: { ...settings, keys: 2, concurrency: 20 },
  },
  {
    name: 'no-persistence',
    breaks:
      'A store that has a lock keeps it until its time is over: after a crash it begins with none.',
    workload: 'lease',
    nemesis: ['kill'],
    seedsMax: 20,
    settings: { ...settings, nodes: 4, options: { leaseMs: 4_000 } },
  },
  {
    name: 'value-as-token',
    breaks:
      'Each holder has a larger token than all before it: the random value of the lock is taken for one.',
    workload: 'fenced-register',
    nemesis: ['partition'],
    seedsMax: 20,
    settings,
  },
  {
    name: 'no-fencing',
    breaks:
      'What is protected never goes back: the protected store takes writes under any token, also of a holder who has slept through the end of its lease.',
    workload: 'fenced-register',
    nemesis: ['pause'],
    seedsMax: 20,
    settings,
  },
];
