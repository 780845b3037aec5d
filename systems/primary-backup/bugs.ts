// The planted bugs: what each breaks and what finds it.

import type { PlantedBug } from '../../src/system/system.ts';

const settings = { rate: 300, concurrency: 20, timeLimitMs: 20_000 };
/** Two data nodes that are soon missed: each is often the only one. */
const pair = { ...settings, nodes: 5, options: { silenceMs: 200 } };
const found = { workload: 'register', seedsMax: 20, settings };

export const PRIMARY_BACKUP_BUGS: readonly PlantedBug[] = [
  {
    name: 'answer-first',
    breaks:
      'An operation is acknowledged once every backup has synced it. Bug: the primary does not wait.',
    nemesis: ['partition', 'kill'],
    ...found,
  },
  {
    name: 'unconfirmed-read',
    breaks:
      'A replaced primary serves no requests. Bug: it serves reads without contacting its backups.',
    nemesis: ['partition'],
    ...found,
  },
  {
    name: 'any-view',
    breaks:
      'A primary counts only backups in its own view. Bug: views are not compared, so a replaced primary continues.',
    nemesis: ['partition'],
    ...found,
  },
  {
    name: 'any-successor',
    breaks:
      'A new primary comes from the last established view. Bug: any node can take over, however stale.',
    nemesis: ['partition', 'kill', 'pause'],
    ...found,
    settings: pair,
  },
  {
    name: 'deaf-primary',
    breaks:
      'A node that receives no messages is replaced. Bug: it stays primary as long as it can send.',
    nemesis: ['partition'],
    ...found,
    settings: { nodes: 8, rate: 50, timeLimitMs: 5_000, liveness: 'core' },
  },
  {
    name: 'keep-old-state',
    breaks:
      'A node that joins a view copies the primary’s state. Bug: a returning node keeps its own.',
    nemesis: ['partition', 'kill'],
    ...found,
  },
  {
    name: 'order-of-arrival',
    breaks: 'Backups apply operations in the same order. Bug: they use arrival order.',
    nemesis: ['packet', 'kill'],
    ...found,
  },
];
