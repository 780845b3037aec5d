// The planted bugs: what each breaks and what finds it.

import type { PlantedBug } from '../../src/system/system.ts';

const settings = { nodes: 5, rate: 300, concurrency: 20, timeLimitMs: 20_000 };
const balancing = { workload: 'balancing', seedsMax: 20, settings } as const;

export const LOAD_BALANCER_BUGS: readonly PlantedBug[] = [
  {
    ...balancing,
    name: 'polite-worker',
    breaks:
      'Who is drained says no, and does not leave it to others to know: it does whatever it is sent.',
    nemesis: [],
  },
  {
    ...balancing,
    name: 'forgotten-drain',
    breaks: 'Who is drained stays so: it has no note of it, and takes requests after a crash.',
    nemesis: ['kill'],
  },
  {
    ...balancing,
    name: 'endless-retries',
    breaks: 'No more is sent again than the budget allows: there is none.',
    nemesis: ['kill'],
    settings: { ...settings, options: { checkMs: 300, patienceMs: 100 } },
  },
  {
    ...balancing,
    name: 'turns-for-retries',
    breaks: 'Whoever gets a request that another did not do keeps its turn: it loses one.',
    nemesis: ['partition'],
  },
  {
    ...balancing,
    name: 'loaded-dice',
    breaks: 'Each has the same chance: the later of two is drawn more often.',
    nemesis: [],
    settings: { ...settings, options: { scheme: 'random' } },
  },
  {
    ...balancing,
    name: 'lost-connection',
    breaks: 'What is given up is not waited for any more: it is counted as open for good.',
    nemesis: ['partition'],
    settings: { ...settings, options: { scheme: 'least-connections' } },
  },
];
