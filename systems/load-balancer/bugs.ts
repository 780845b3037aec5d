// The planted bugs: what each breaks and what finds it.

import type { PlantedBug } from '../../src/system/system.ts';

const settings = { nodes: 5, rate: 300, concurrency: 20, timeLimitMs: 20_000 };
const balancing = { workload: 'balancing', seedsMax: 20, settings } as const;

export const LOAD_BALANCER_BUGS: readonly PlantedBug[] = [
  {
    ...balancing,
    name: 'polite-worker',
    breaks: 'A drained worker rejects requests. Bug: it serves any request that it receives.',
    nemesis: [],
  },
  {
    ...balancing,
    name: 'forgotten-drain',
    breaks: 'A drain survives a crash. Bug: it is not persisted.',
    nemesis: ['kill'],
  },
  {
    ...balancing,
    name: 'endless-retries',
    breaks: 'Retries stay within the budget. Bug: there is no budget.',
    nemesis: ['kill'],
    settings: { ...settings, options: { checkMs: 300, patienceMs: 100 } },
  },
  {
    ...balancing,
    name: 'turns-for-retries',
    breaks: 'A worker that takes a retry keeps its turn. Bug: it loses one.',
    nemesis: ['partition'],
  },
  {
    ...balancing,
    name: 'loaded-dice',
    breaks: 'Random selection is uniform. Bug: later workers are chosen more often.',
    nemesis: [],
    settings: { ...settings, options: { scheme: 'random' } },
  },
  {
    ...balancing,
    name: 'lost-connection',
    breaks: 'Abandoned requests no longer count as open. Bug: they count forever.',
    nemesis: ['partition'],
    settings: { ...settings, options: { scheme: 'least-connections' } },
  },
];
