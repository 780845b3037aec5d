// The planted bugs: what each breaks and what finds it.

import type { PlantedBug } from '../../src/system/system.ts';

const settings = { nodes: 3, rate: 200, concurrency: 10, timeLimitMs: 10_000 };
const logs = { workload: 'kafka', seedsMax: 20, settings } as const;

export const LOG_BROKER_BUGS: readonly PlantedBug[] = [
  {
    ...logs,
    name: 'sent-again',
    breaks: 'A retried message is stored once. Bug: there is no deduplication.',
    nemesis: ['partition'],
  },
  {
    ...logs,
    name: 'early-retention',
    breaks:
      'Messages are kept until every group has consumed them. Bug: they are dropped when there are too many.',
    nemesis: ['partition'],
    settings: { ...settings, options: { retained: 10 } },
  },
  {
    ...logs,
    name: 'moving-offsets',
    breaks:
      'Offsets never change. Bug: after a crash, they restart from the first retained message.',
    nemesis: ['kill'],
    settings: { ...settings, options: { retained: 10, snapshotEntries: 50 } },
  },
  {
    ...logs,
    name: 'next-but-one',
    breaks: 'A consumer resumes right after the committed offset. Bug: it skips one message.',
    nemesis: [],
  },
];
