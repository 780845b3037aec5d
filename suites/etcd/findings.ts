// What is known of etcd.

import type { FaultPlan, Finding, PlannedFault } from 'ordeal';

const API = 'https://etcd.io/docs/v3.4/learning/api_guarantees/';

/** The leader stops for longer than a lease lasts, over and over. */
const leaderPauses = [0, 1, 2, 3, 4, 5, 6, 7].map((turn): PlannedFault => {
  const at = 1_000 + turn * 4_500;
  const targets = { select: 'leader' } as const;
  return { id: `f${turn + 1}`, kind: 'pause', targets, at, until: at + 3_000 };
});

/** Isolates the leader for long enough that the others elect a new one and accept writes. */
const leaderIsolations = [0, 1, 2].map((turn): PlannedFault => {
  const at = 1_000 + turn * 4_500;
  const params = { shape: 'leader' } as const;
  return { id: `f${turn + 1}`, kind: 'partition', params, at, until: at + 4_000 };
});

/** In turn, with a second of rest; a leader is never paused, which is known to be trouble. */
const allButLeaderPauses = [0, 1, 2].flatMap((round): FaultPlan => {
  const at = 1_000 + round * 9_000;
  return [
    {
      id: `f${3 * round + 1}`,
      kind: 'partition',
      at,
      until: at + 2_500,
      params: { shape: 'leader' },
    },
    {
      ...{ id: `f${3 * round + 2}`, kind: 'kill', targets: { select: 'leader' } },
      ...{ at: at + 3_000, until: at + 5_000 },
    },
    {
      ...{ id: `f${3 * round + 3}`, kind: 'pause', targets: { select: 'follower' } },
      ...{ at: at + 6_000, until: at + 8_000 },
    },
  ];
});

export const findings: readonly Finding[] = [
  {
    name: 'stale-reads',
    shows: 'a node that is cut off answers serializable reads with what was true before',
    violation: 'linearizable/nonlinearizable',
    workload: 'register',
    nemesis: ['partition'],
    // A short timeout frees the isolated node's clients from their writes, so that they read.
    settings: { timeLimitMs: 15_000, operationTimeoutMs: 400, options: { reads: 'serializable' } },
    plan: leaderIsolations,
    source: API,
    versions: ['3'],
  },
  {
    name: 'lock-pause',
    shows: 'a lock that is renewed all along has two holders once the node of one was paused',
    violation: 'mutex/mutual-exclusion',
    workload: 'lock',
    nemesis: ['pause'],
    settings: { timeLimitMs: 24_000, operationTimeoutMs: 8_000, options: { locks: 'trusted' } },
    plan: leaderPauses.slice(0, 5),
    source: 'https://jepsen.io/analyses/etcd-3.4.3',
    versions: ['3'],
  },
  {
    name: 'late-writes',
    shows: 'who holds a lock for longer than its lease overwrites what the next holder wrote',
    violation: 'fencing/older-token-accepted',
    workload: 'fenced-register',
    nemesis: [],
    settings: { timeLimitMs: 15_000, options: { locks: 'trusted' } },
    source: 'https://jepsen.io/analyses/etcd-3.4.3',
    versions: ['3'],
  },
  {
    name: 'lease-pause',
    shows:
      'a leader that was paused renews leases that are over, and ends others that were renewed',
    violation: 'lease-exclusion/overlapping-leases',
    workload: 'lease',
    nemesis: ['pause'],
    settings: { timeLimitMs: 37_000, concurrency: 30, keys: 30 },
    plan: leaderPauses,
    source: 'https://github.com/etcd-io/etcd/issues/15247',
    versions: ['3.4'],
  },
  {
    name: 'watch-after-snapshot',
    shows: 'a node that catches up by a snapshot tells its watchers of old events once more',
    violation: 'watch/repeated-event',
    workload: 'watch',
    nemesis: ['partition'],
    // A node has to miss 5,000 entries before the others no longer keep them for it; and with so
    // many keys, those that were watched before are still asked for after that.
    settings: {
      ...{ timeLimitMs: 40_000, rate: 3_000, concurrency: 100, keys: 300 },
      options: { watches: 'cached', 'snapshot-count': 500 },
    },
    plan: [
      { id: 'f1', kind: 'partition', at: 4_000, until: 25_000, params: { shape: 'one-node' } },
    ],
    source: 'https://github.com/etcd-io/etcd/issues/15271',
    versions: ['3.4'],
  },
  {
    name: 'linearizable-reads',
    shows: 'linearizable reads return the latest value, whatever is cut off or killed',
    violation: null,
    workload: 'register',
    nemesis: ['partition', 'kill', 'pause'],
    settings: { timeLimitMs: 30_000 },
    plan: allButLeaderPauses,
    source: API,
    versions: ['3'],
  },
  {
    name: 'transactions',
    shows: 'lists that are appended to by transactions are strictly serializable',
    violation: null,
    workload: 'list-append',
    nemesis: ['partition', 'kill', 'pause'],
    settings: { timeLimitMs: 30_000 },
    plan: allButLeaderPauses,
    source: API,
    versions: ['3'],
  },
  {
    name: 'fenced-writes',
    shows: 'transactions that ask for the lock keep out whoever has lost it',
    violation: null,
    workload: 'fenced-register',
    nemesis: ['partition', 'kill'],
    settings: { timeLimitMs: 30_000 },
    source: 'https://jepsen.io/analyses/etcd-3.4.3',
    versions: ['3'],
  },
  {
    name: 'watches',
    shows: 'who watches a key is told of every write, whatever is cut off or killed',
    violation: null,
    workload: 'watch',
    nemesis: ['partition', 'kill'],
    settings: { timeLimitMs: 30_000 },
    source: API,
    versions: ['3'],
  },
];
