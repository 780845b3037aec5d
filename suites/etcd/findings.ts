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

/**
 * Each fault is followed by enough time for a restart and an election. A leader is never paused,
 * which is a known problem.
 */
const allButLeaderPauses = [0, 1].flatMap((round): FaultPlan => {
  const at = 1_000 + round * 15_000;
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
      ...{ at: at + 5_500, until: at + 7_000 },
    },
    {
      ...{ id: `f${3 * round + 3}`, kind: 'pause', targets: { select: 'follower' } },
      ...{ at: at + 11_000, until: at + 12_500 },
    },
  ];
});

/** All nodes lose power at once, so none can recover from the others. */
const powerLosses: FaultPlan = [3_000, 8_000].map((at, turn) => ({
  id: `f${turn + 1}`,
  kind: 'power',
  at,
  until: at + 500,
  targets: { select: 'all' },
  params: { unsynced: 'lost' },
}));

/** Until its next commit, a member's file lacks both the deletion and the compaction's end. */
const killsInCompactions: FaultPlan = Array.from({ length: 12 }, (_, turn) => ({
  id: `f${turn + 1}`,
  kind: 'kill',
  at: 1_000 + turn * 3_500,
  until: 3_800 + turn * 3_500,
  moment: 'logs finished scheduled compaction',
  targets: { select: 'all' },
}));

export const findings: readonly Finding[] = [
  {
    name: 'stale-reads',
    shows: 'a partitioned node returns stale values to serializable reads',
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
    shows: 'a continuously renewed lock has two holders after one holder’s node is paused',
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
    shows: 'a client that outlives its lease overwrites the next lock holder’s writes',
    violation: 'fencing/older-token-accepted',
    workload: 'fenced-register',
    nemesis: [],
    settings: { timeLimitMs: 15_000, options: { locks: 'trusted' } },
    source: 'https://jepsen.io/analyses/etcd-3.4.3',
    versions: ['3'],
  },
  {
    name: 'lease-pause',
    shows: 'after a pause, a leader renews expired leases and revokes renewed ones',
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
    shows: 'a node that catches up from a snapshot sends old events to its watchers again',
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
    name: 'early-progress',
    shows: 'a requested progress notification overtakes the events of a watch',
    violation: 'bookmarks/watch-progress',
    workload: 'revisions',
    nemesis: [],
    settings: { timeLimitMs: 5_000, options: { compaction: 'off' } },
    source: 'https://github.com/etcd-io/etcd/issues/15220',
    versions: ['3.4.23'],
  },
  {
    name: 'compacted-delete',
    shows: 'a watch from the revision of a compaction misses the deletion at that revision',
    violation: 'watch/watch-missed-compacted-delete',
    workload: 'revisions',
    nemesis: [],
    settings: { timeLimitMs: 5_000 },
    source: 'https://github.com/etcd-io/etcd/issues/18089',
    versions: ['3.4.23'],
  },
  {
    name: 'compacted-txn',
    shows:
      'a transaction that reads a compacted revision fails on one member, and the others apply it',
    violation: 'transactions/failed-write-applied',
    workload: 'revisions',
    nemesis: [],
    settings: { timeLimitMs: 5_000, options: { 'txn-reads': 'any' } },
    source: 'https://github.com/etcd-io/etcd/issues/18667',
    versions: ['3.4', '3.5'],
  },
  {
    name: 'compaction-crash',
    shows: 'the revision decreases after a crash in a compaction at the revision of a deletion',
    violation: 'revisions/revision-decreased',
    workload: 'revisions',
    nemesis: ['kill'],
    // The deletion must remain the latest revision, and be the last change of a full batch.
    settings: {
      timeLimitMs: 45_000,
      nodes: 1,
      concurrency: 1,
      options: { 'compaction-batch': 2 },
    },
    plan: killsInCompactions,
    source: 'https://github.com/etcd-io/etcd/issues/17780',
    versions: ['3.4.23'],
  },
  {
    name: 'linearizable-reads',
    shows: 'linearizable reads return the latest value under partitions and crashes',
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
    shows: 'list-append transactions are strictly serializable',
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
    shows: 'transactions that check the lock reject former holders',
    violation: null,
    workload: 'fenced-register',
    nemesis: ['partition', 'kill'],
    settings: { timeLimitMs: 30_000 },
    source: 'https://jepsen.io/analyses/etcd-3.4.3',
    versions: ['3'],
  },
  {
    name: 'watches',
    shows: 'watchers receive every write under partitions and crashes',
    violation: null,
    workload: 'watch',
    nemesis: ['partition', 'kill'],
    settings: { timeLimitMs: 30_000 },
    source: API,
    versions: ['3'],
  },
  {
    name: 'membership',
    shows: 'registers stay linearizable while members change under partitions and crashes',
    violation: null,
    workload: 'register',
    nemesis: ['membership', 'partition', 'kill'],
    settings: { timeLimitMs: 60_000, rate: 30 },
    source: API,
    versions: ['3'],
  },
  {
    name: 'power-loss',
    shows: 'with --unsafe-no-fsync, acknowledged writes are lost when all nodes lose power',
    violation: 'linearizable/nonlinearizable',
    workload: 'register',
    nemesis: ['power'],
    settings: { timeLimitMs: 12_000, options: { fsync: 'off' } },
    plan: powerLosses,
    source: 'https://github.com/etcd-io/etcd/pull/11977',
    versions: ['3'],
  },
  {
    name: 'synced-power-loss',
    shows: 'with the defaults, acknowledged writes survive when all nodes lose power',
    violation: null,
    workload: 'register',
    nemesis: ['power'],
    settings: { timeLimitMs: 12_000 },
    plan: powerLosses,
    source: API,
    versions: ['3'],
  },
];
