// The planted bugs: what each breaks and what finds it.

import type { PlantedBug } from '../../src/system/system.ts';

const settings = { nodes: 5, rate: 300, concurrency: 20, timeLimitMs: 20_000 };

export const QUORUM_REGISTER_BUGS: readonly PlantedBug[] = [
  {
    name: 'no-write-back',
    breaks:
      'A read leaves what it returns at a quorum, so that no later read returns less: it returns at once.',
    workload: 'register',
    nemesis: ['loss'],
    seedsMax: 20,
    settings,
  },
  {
    name: 'half-quorum',
    breaks: 'Any two quorums share a replica: half of them is taken for enough.',
    workload: 'register',
    nemesis: ['partition'],
    seedsMax: 20,
    settings: { ...settings, nodes: 4 },
  },
  {
    name: 'own-counter',
    breaks:
      'A write comes after all that were over before it began: it counts on from what its own node has, without asking a quorum.',
    workload: 'register',
    nemesis: ['partition', 'pause'],
    seedsMax: 20,
    settings,
  },
  {
    name: 'equal-stamps',
    breaks: 'Of two writes one is the later: those that took the same counter have no order.',
    workload: 'register',
    nemesis: ['pause'],
    seedsMax: 20,
    settings: { ...settings, keys: 1 },
  },
  {
    name: 'no-read-repair',
    breaks: 'Copies become the same in the end: nobody looks whether they are.',
    workload: 'eventual',
    nemesis: ['partition', 'kill'],
    seedsMax: 20,
    settings: { ...settings, options: { promise: 'eventual' } },
  },
  {
    name: 'unsynced-store',
    breaks: 'A replica that has a version keeps it: it says so before its disk does.',
    workload: 'register',
    nemesis: ['kill'],
    seedsMax: 20,
    settings: { ...settings, nodes: 3 },
  },
];
