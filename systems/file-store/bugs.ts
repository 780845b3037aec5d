// The planted bugs: what each breaks and what finds it.

import type { PlantedBug } from '../../src/system/system.ts';

const settings = { nodes: 5, rate: 200, concurrency: 10, timeLimitMs: 10_000 };
const contents = { workload: 'files', seedsMax: 20, settings } as const;

export const FILE_STORE_BUGS: readonly PlantedBug[] = [
  {
    ...contents,
    name: 'early-ack',
    breaks:
      'Acknowledged records are on every replica of the chunk. Bug: the primary acknowledges alone.',
    nemesis: ['partition', 'kill'],
  },
  {
    ...contents,
    name: 'own-order',
    breaks: 'The primary orders records. Bug: other replicas use arrival order.',
    nemesis: ['partition'],
  },
  {
    ...contents,
    name: 'stale-replica',
    breaks: 'A returning replica copies the chunk again. Bug: it keeps its stale copy.',
    nemesis: ['kill'],
    settings: { ...settings, nodes: 3 },
  },
  {
    ...contents,
    name: 'unchecked-chunk',
    breaks: 'Corrupt data is never served. Bug: chunk checksums are not verified.',
    nemesis: ['disk'],
    settings: { ...settings, timeLimitMs: 20_000 },
  },
  {
    ...contents,
    name: 'no-re-replication',
    breaks:
      'Chunks on lost nodes are re-replicated. Bug: the master keeps waiting for those nodes.',
    nemesis: ['kill'],
    settings: { ...settings, nodes: 3, liveness: 'core' },
  },
];
