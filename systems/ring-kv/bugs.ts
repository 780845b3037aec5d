// The planted bugs: what each breaks and what finds it.

import type { PlantedBug } from '../../src/system/system.ts';

const settings = { nodes: 5, rate: 300, concurrency: 20, timeLimitMs: 20_000 };
const moving = { workload: 'rebalancing', seedsMax: 20, settings } as const;

export const RING_KV_BUGS: readonly PlantedBug[] = [
  {
    ...moving,
    name: 'new-owners-at-once',
    breaks:
      'A moving range also uses its old owners. Bug: only the new owners are used once a node joins.',
    nemesis: [],
  },
  {
    ...moving,
    name: 'no-fence',
    breaks:
      'A former owner rejects requests that use the old ring. Bug: it accepts them, and the writes are lost.',
    nemesis: ['partition'],
  },
  {
    ...moving,
    name: 'one-donor',
    breaks: 'A range is copied from a quorum of owners. Bug: one owner is used.',
    nemesis: ['partition'],
  },
  {
    ...moving,
    name: 'unsynced-store',
    breaks: 'An owner’s versions are durable. Bug: it replies before syncing.',
    nemesis: ['kill'],
  },
  {
    ...moving,
    name: 'volatile-ring',
    breaks: 'An owner persists a ring before using it. Bug: the ring is never persisted.',
    nemesis: ['kill'],
    settings: { ...settings, options: { loads: 'bounded' } },
  },
  {
    ...moving,
    name: 'by-remainder',
    breaks:
      'A join moves only the new node’s share. Bug: ranges are assigned modulo the node count.',
    nemesis: [],
  },
  {
    ...moving,
    name: 'crowded',
    breaks: 'No node exceeds its load bound. Bug: full nodes are not skipped.',
    nemesis: [],
    settings: { ...settings, options: { copies: 1, loads: 'bounded', tokens: 16 } },
  },
];
