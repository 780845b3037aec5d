// The planted bugs: what each breaks and what finds it.

import type { PlantedBug } from '../../src/system/system.ts';

const settings = { nodes: 3, rate: 200, concurrency: 10, timeLimitMs: 10_000 };
const logs = { workload: 'kafka', seedsMax: 20, settings } as const;

export const LOG_BROKER_BUGS: readonly PlantedBug[] = [
  {
    ...logs,
    name: 'sent-again',
    breaks: 'What a producer sends again is there once: nobody looks whether it was there before.',
    nemesis: ['partition'],
  },
  {
    ...logs,
    name: 'early-retention',
    breaks: 'Messages go when every group is done with them: they go when there are too many.',
    nemesis: ['partition'],
    settings: { ...settings, options: { retained: 10 } },
  },
  {
    ...logs,
    name: 'moving-offsets',
    breaks:
      'An offset is for good: after a crash messages are counted from the first that is still there.',
    nemesis: ['kill'],
    settings: { ...settings, options: { retained: 10, snapshotEntries: 50 } },
  },
  {
    ...logs,
    name: 'next-but-one',
    breaks: 'Who gets a log goes on behind what is done with: it goes on behind the next one.',
    nemesis: [],
  },
];
