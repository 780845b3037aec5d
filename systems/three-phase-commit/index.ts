// The registry entry of three-phase-commit.

import type { System } from '../../src/system/system.ts';
import { askingFor } from '../replicated/status.ts';
import { THREE_PHASE_COMMIT_BUGS } from './bugs.ts';
import { openThreePhaseCommitClient } from './client.ts';
import { THREE_PHASE_COMMIT_INVARIANTS } from './invariants.ts';
import { createThreePhaseCommit } from './node.ts';
import { assumptionsOf, THREE_PHASE_COMMIT_OPTIONS } from './settings.ts';

export const threePhaseCommit: System = {
  name: 'three-phase-commit',
  summary: 'Three-phase commit: surviving nodes decide after a coordinator crash',
  roles: ['coordinator', 'participant'],
  moments: [
    { name: 'sync', summary: 'a disk sync starts', event: 'syncs' },
    { name: 'vote', summary: 'a coordinator requests votes', event: 'sends ask_vote' },
    { name: 'prepare', summary: 'nodes are made committable', event: 'sends prepare_commit' },
    { name: 'decision', summary: 'a commit is announced', event: 'sends commit' },
    { name: 'question', summary: 'a coordinator times out', event: 'sends ask_state' },
    { name: 'answer', summary: 'a commit is acknowledged', event: 'sends transact_ok' },
  ],
  nodes: { default: 5, minimum: 1 },
  implementation: { kind: 'program', create: createThreePhaseCommit },
  workloads: ['atomic-commit'],
  hunts: { variants: [{ options: { termination: 'quorum' } }] },
  progress:
    'All nodes in a transaction are up and connected, with writable disks. In-doubt transactions finish without crashed nodes; with termination=quorum, once a quorum is connected.',
  // Each node holds the only copy of its participants.
  disks: { damaged: 'none', forgotten: 'none' },
  progressCore: 'all',
  bugs: THREE_PHASE_COMMIT_BUGS,
  invariants: THREE_PHASE_COMMIT_INVARIANTS,
  options: THREE_PHASE_COMMIT_OPTIONS,
  assumes: assumptionsOf,
  openClient: openThreePhaseCommitClient,
  status: askingFor('in_doubt'),
  isReady: (statuses) =>
    [...statuses.values()].every((status) => status?.details['in_doubt'] === 0),
};
