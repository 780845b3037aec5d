// The registry entry of two-phase-commit.

import type { NodeAccess } from '../../src/system/node-access.ts';
import type { NodeStatus, System } from '../../src/system/system.ts';
import { statusOf } from '../wire/status.ts';
import { TWO_PHASE_COMMIT_BUGS } from './bugs.ts';
import { openTwoPhaseCommitClient } from './client.ts';
import { TWO_PHASE_COMMIT_INVARIANTS } from './invariants/invariants.ts';
import { TWO_PHASE_COMMIT_MOMENTS } from './moments.ts';
import { createTwoPhaseCommit } from './node.ts';
import { TWO_PHASE_COMMIT_OPTIONS } from './settings.ts';

export const twoPhaseCommit: System = {
  name: 'two-phase-commit',
  summary: 'Sharded transactional key–value store: two-phase locking, wait-die, presumed abort',
  roles: ['coordinator', 'participant'],
  moments: TWO_PHASE_COMMIT_MOMENTS,
  nodes: { default: 5, minimum: 1 },
  implementation: { kind: 'program', create: createTwoPhaseCommit },
  workloads: ['list-append', 'rw-register', 'bank', 'atomic-commit', 'write-skew'],
  gateWorkloads: ['atomic-commit', 'list-append', 'bank', 'write-skew'],
  hunts: {
    variants: [
      { options: { clientsMax: 1, compactCharacters: 500 } },
      { workload: 'bank', settings: { negativeBalances: true } },
    ],
  },
  progress:
    'All nodes in a transaction are up and connected, with writable disks. In-doubt transactions block until their coordinator returns.',
  // Each node holds the only copy of its shard.
  disks: { damaged: 'none', forgotten: 'none' },
  // Whoever is missing may hold a lock, or the decision that others wait for.
  progressCore: 'all',
  alerts: [
    { name: 'node-down', rule: 'up < 1 for 1s' },
    { name: 'refusals', rule: 'rate(errors_total) > 20 for 1s' },
    // For a second some transaction is in doubt every now and then.
    { name: 'in-doubt', rule: 'in_doubt_count > 0 for 3s' },
  ],
  bugs: TWO_PHASE_COMMIT_BUGS,
  options: TWO_PHASE_COMMIT_OPTIONS,
  invariants: TWO_PHASE_COMMIT_INVARIANTS,
  openClient: openTwoPhaseCommitClient,
  status: askStatus,
  isReady,
};

async function askStatus(access: NodeAccess, timeoutMs: number): Promise<NodeStatus | null> {
  const told = await statusOf(access, timeoutMs);
  if (told === null) return null;
  const { role, running, undelivered, in_doubt, in_doubt_count, blocked, locks } = told;
  if (typeof role !== 'string') return null;
  return {
    role,
    leader: null,
    details: {
      running: running ?? null,
      undelivered: undelivered ?? null,
      in_doubt: in_doubt ?? null,
      in_doubt_count: in_doubt_count ?? null,
      blocked: blocked ?? null,
      locks: locks ?? null,
    },
  };
}

/**
 * Every node answers, and none is in doubt, but for what has been for so long that it counts as
 * blocked: nothing is gained by waiting for that, and the final reads will tell what it does to
 * them.
 */
function isReady(statuses: ReadonlyMap<string, NodeStatus | null>): boolean {
  return [...statuses.values()].every((status) => {
    if (status === null) return false;
    const { in_doubt_count: inDoubt, blocked } = status.details;
    return inDoubt === blocked;
  });
}
