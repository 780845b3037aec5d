// The planted bugs: what each breaks and what finds it.

import type { PlantedBug } from '../../src/system/system.ts';

const settings = { nodes: 5, rate: 200, concurrency: 10, timeLimitMs: 10_000 };
const contents = { workload: 'files', seedsMax: 20, settings } as const;

export const FILE_STORE_BUGS: readonly PlantedBug[] = [
  {
    ...contents,
    name: 'early-ack',
    breaks: 'What is acknowledged is at all holders of the chunk: the primary has it, and answers.',
    nemesis: ['partition', 'kill'],
  },
  {
    ...contents,
    name: 'own-order',
    breaks: 'The primary gives each record its place: other holders take them as they come.',
    nemesis: ['partition'],
  },
  {
    ...contents,
    name: 'stale-replica',
    breaks: 'Who was away gets a chunk anew: it goes on with the copy that it has.',
    nemesis: ['kill'],
    settings: { ...settings, nodes: 3 },
  },
  {
    ...contents,
    name: 'unchecked-chunk',
    breaks: 'Damaged data is never served: nobody looks at the checksums of chunks.',
    nemesis: ['disk'],
    settings: { ...settings, timeLimitMs: 20_000 },
  },
  {
    ...contents,
    name: 'no-re-replication',
    breaks: 'Chunks get other holders when some are gone: it goes on to wait for them.',
    nemesis: ['kill'],
    settings: { ...settings, nodes: 3, liveness: 'core' },
  },
];
