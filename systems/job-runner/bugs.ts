// The planted bugs: what each breaks and what finds it.

import type { PlantedBug } from '../../src/system/system.ts';

const settings = { nodes: 5, rate: 100, concurrency: 10, timeLimitMs: 15_000 };
const common = { workload: 'jobs', seedsMax: 20, settings } as const;
/** A crash finds more of them under way. */
const longJobs = { ...settings, options: { recordUs: 5_000 } };

export const JOB_RUNNER_BUGS: readonly PlantedBug[] = [
  {
    ...common,
    name: 'late-commit',
    breaks: 'One attempt per task commits. Bug: a second attempt’s output is added.',
    nemesis: ['pause'],
  },
  {
    ...common,
    name: 'lost-map-output',
    breaks: 'A lost worker’s map tasks run again. Bug: their output is assumed to be available.',
    nemesis: ['kill'],
    settings: longJobs,
  },
  {
    ...common,
    name: 'early-reduce',
    breaks: 'Reducing starts after all map tasks finish. Bug: unfinished map output is skipped.',
    nemesis: [],
  },
  {
    ...common,
    name: 'no-speculation',
    breaks: 'A straggler causes bounded delay. Bug: no backup task is started.',
    nemesis: ['pause'],
  },
  {
    ...common,
    name: 'unsynced-submit',
    breaks: 'An accepted job survives a crash. Bug: it is acknowledged before the sync.',
    nemesis: ['kill', 'kill-at-sync'],
    settings: longJobs,
  },
];
