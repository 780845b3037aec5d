// The registry entry of checkpoint-pipeline.

import type { System } from '../../src/system/system.ts';
import { allAnswer, askingFor } from '../replicated/status.ts';
import { CHECKPOINT_PIPELINE_BUGS } from './bugs.ts';
import { openPipelineClient } from './client.ts';
import { CHECKPOINT_PIPELINE_INVARIANTS } from './invariants.ts';
import { createCheckpointPipeline } from './node.ts';

export const checkpointPipeline: System = {
  name: 'checkpoint-pipeline',
  summary: 'Exactly-once stream pipeline with checkpoints and rollback',
  roles: ['source', 'worker', 'sink'],
  moments: [
    { name: 'sync', summary: 'a disk sync starts', event: 'syncs' },
    { name: 'items', summary: 'elements are forwarded', event: 'sends items' },
    { name: 'barrier', summary: 'a checkpoint barrier is forwarded', event: 'sends barrier' },
    { name: 'recovery', summary: 'nodes roll back to a checkpoint', event: 'logs recovery' },
    { name: 'answer', summary: 'an element is acknowledged', event: 'sends enqueue_ok' },
  ],
  nodes: { default: 4, minimum: 2 },
  implementation: { kind: 'program', create: createCheckpointPipeline },
  workloads: ['total-queue'],
  progress: 'All nodes are up and connected, with writable disks.',
  bugs: CHECKPOINT_PIPELINE_BUGS,
  invariants: CHECKPOINT_PIPELINE_INVARIANTS,
  openClient: openPipelineClient,
  status: askingFor('generation', 'completed'),
  isReady: allAnswer,
};
