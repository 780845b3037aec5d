// The planted bugs: what each breaks and what finds it.

import type { PlantedBug } from '../../src/system/system.ts';

const settings = { nodes: 5, rate: 300, concurrency: 20, timeLimitMs: 20_000 };

export const QUORUM_REGISTER_BUGS: readonly PlantedBug[] = [
  {
    name: 'no-write-back',
    breaks:
      'A read writes its result back to a quorum, so no later read is older. Bug: it returns at once.',
    workload: 'register',
    nemesis: ['loss'],
    seedsMax: 20,
    settings,
  },
  {
    name: 'half-quorum',
    breaks: 'Any two quorums intersect. Bug: half of the replicas count as a quorum.',
    workload: 'register',
    nemesis: ['partition'],
    seedsMax: 20,
    settings: { ...settings, nodes: 4 },
  },
  {
    name: 'own-counter',
    breaks:
      'A write is ordered after all completed writes. Bug: it uses the local counter without querying a quorum.',
    workload: 'register',
    nemesis: ['partition', 'pause'],
    seedsMax: 20,
    settings,
  },
  {
    name: 'equal-stamps',
    breaks: 'Writes are totally ordered. Bug: ties between equal counters are not broken.',
    workload: 'register',
    nemesis: ['pause'],
    seedsMax: 20,
    settings: { ...settings, keys: 1 },
  },
  {
    name: 'no-read-repair',
    breaks: 'Replicas converge. Bug: there is no read repair.',
    workload: 'eventual',
    nemesis: ['partition', 'kill'],
    seedsMax: 20,
    settings: { ...settings, options: { promise: 'eventual' } },
  },
  {
    name: 'unsynced-store',
    breaks: 'A replica’s versions are durable. Bug: it replies before syncing.',
    workload: 'register',
    nemesis: ['kill'],
    seedsMax: 20,
    settings: { ...settings, nodes: 3 },
  },
];
