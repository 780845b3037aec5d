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
      'An operation is answered once every backup has it on disk: the primary answers without them.',
    nemesis: ['partition', 'kill'],
    ...found,
  },
  {
    name: 'unconfirmed-read',
    breaks:
      'A primary that was replaced answers nobody: it serves reads without asking its backups.',
    nemesis: ['partition'],
    ...found,
  },
  {
    name: 'any-view',
    breaks:
      'A primary counts on backups that are in its own view: it does not compare, so that one that was replaced goes on.',
    nemesis: ['partition'],
    ...found,
  },
  {
    name: 'any-successor',
    breaks:
      'A primary comes from the last view that was established: whoever is there takes over, whatever it missed.',
    nemesis: ['partition', 'kill', 'pause'],
    ...found,
    settings: pair,
  },
  {
    name: 'deaf-primary',
    breaks:
      'The store goes on without a node that hears nobody: as long as it is heard itself, it remains the primary.',
    nemesis: ['partition'],
    ...found,
    settings: { nodes: 8, rate: 50, timeLimitMs: 5_000, liveness: 'core' },
  },
  {
    name: 'keep-old-state',
    breaks:
      'Who joins a view takes over the state of its primary: a node that comes back keeps its own.',
    nemesis: ['partition', 'kill'],
    ...found,
  },
  {
    name: 'order-of-arrival',
    breaks:
      'Backups carry out the same operations in the same order: they take them as they arrive.',
    nemesis: ['packet', 'kill'],
    ...found,
  },
];
