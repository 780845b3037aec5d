// The registry entry of job-runner.

import type { System } from '../../src/system/system.ts';
import { allAnswer, askingFor } from '../replicated/status.ts';
import { JOB_RUNNER_BUGS } from './bugs.ts';
import { openJobClient } from './client.ts';
import { JOB_RUNNER_INVARIANTS } from './invariants.ts';
import { createJobRunner, managerOf } from './node.ts';
import { JOB_RUNNER_OPTIONS } from './settings.ts';

export const jobRunner: System = {
  name: 'job-runner',
  summary: 'MapReduce that reruns the tasks of lost or slow workers',
  roles: ['manager', 'worker'],
  moments: [
    { name: 'sync', summary: 'the manager starts a disk sync', event: 'syncs' },
    { name: 'orders', summary: 'a worker is assigned tasks', event: 'sends orders' },
    { name: 'read', summary: 'a task requests its input', event: 'sends read' },
    { name: 'accepted', summary: 'a job is accepted', event: 'sends submit_ok' },
  ],
  nodes: { default: 5, minimum: 2 },
  implementation: { kind: 'program', create: createJobRunner },
  workloads: ['jobs'],
  progress:
    'The first node and a worker are up, the first node’s disk is writable, and all nodes that it reaches are connected.',
  progressCore: (_options, nodes) => (core) => core.length > 1 && core.includes(managerOf(nodes)),
  bugs: JOB_RUNNER_BUGS,
  invariants: JOB_RUNNER_INVARIANTS,
  options: JOB_RUNNER_OPTIONS,
  openClient: openJobClient,
  status: askingFor('open'),
  isReady: allAnswer,
};
