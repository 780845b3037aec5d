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
    breaks: 'Published output is never recomputed. Bug: the sink publishes before the checkpoint.',
  },
  {
    ...common,
    name: 'others-go-on',
    breaks: 'All nodes roll back to the same checkpoint. Bug: only the crashed node does.',
  },
  {
    ...common,
    name: 'kept-left-out',
    breaks: 'A checkpoint includes buffered elements. Bug: it omits them.',
  },
  {
    ...common,
    name: 'offset-late',
    breaks:
      'The source resumes from the offset where the checkpoint began. Bug: it resumes from where the checkpoint completed.',
  },
  {
    ...common,
    name: 'half-a-checkpoint',
    breaks: 'A checkpoint needs every node’s part. Bug: one part is enough.',
  },
  {
    ...common,
    name: 'unsynced-state',
    breaks: 'State reported as saved is on disk. Bug: nodes report before syncing.',
  },
];
