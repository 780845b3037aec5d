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
    breaks: 'One attempt of a task counts: the output of a second one is added.',
    nemesis: ['pause'],
  },
  {
    ...common,
    name: 'lost-map-output',
    breaks: 'What a lost worker had mapped is mapped again: it is taken to be there still.',
    nemesis: ['kill'],
    settings: longJobs,
  },
  {
    ...common,
    name: 'early-reduce',
    breaks: 'Nothing is reduced before all is mapped: what is not there yet is left out.',
    nemesis: [],
  },
  {
    ...common,
    name: 'no-speculation',
    breaks: 'A straggler costs a bounded time: nobody else is given its task.',
    nemesis: ['pause'],
  },
  {
    ...common,
    name: 'unsynced-submit',
    breaks: 'A job that was accepted survives a crash: the answer does not wait for the disk.',
    nemesis: ['kill', 'kill-at-sync'],
    settings: longJobs,
  },
];
