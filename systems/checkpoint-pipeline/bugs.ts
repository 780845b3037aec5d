// The planted bugs: what each breaks and what finds it.

import type { PlantedBug } from '../../src/system/system.ts';

const common = {
  workload: 'total-queue',
  nemesis: ['kill'],
  seedsMax: 20,
  settings: { nodes: 4, rate: 200, concurrency: 20, timeLimitMs: 20_000 },
};

export const CHECKPOINT_PIPELINE_BUGS: readonly PlantedBug[] = [
  {
    ...common,
    name: 'published-early',
    breaks:
      'What is let out is never computed again: the last node does not wait for a checkpoint that has it.',
  },
  {
    ...common,
    name: 'others-go-on',
    breaks: 'All nodes go back to the same checkpoint: only the one that crashed does.',
  },
  {
    ...common,
    name: 'kept-left-out',
    breaks:
      'A checkpoint has all that a node has taken in and not passed on: it has nothing of that.',
  },
  {
    ...common,
    name: 'offset-late',
    breaks:
      'The source goes on from where the checkpoint began in the stream: it goes on from where it was when the checkpoint was complete.',
  },
  {
    ...common,
    name: 'half-a-checkpoint',
    breaks: 'A checkpoint counts once every node has its part: that of one is taken for enough.',
  },
  {
    ...common,
    name: 'unsynced-state',
    breaks: 'What a node says to have saved is on its disk: it says so before.',
  },
];
