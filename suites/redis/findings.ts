// What is known of Redis.

import type { Finding } from 'ordeal';

const SENTINEL = 'https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/';
const REDLOCK = 'https://redis.io/docs/latest/develop/clients/patterns/distributed-locks/';

export const findings: readonly Finding[] = [
  {
    name: 'lost-writes',
    shows: 'acknowledged writes are lost after a failover',
    violation: 'set-full/lost-element',
    workload: 'set',
    nemesis: ['partition'],
    settings: { timeLimitMs: 18_000 },
    // Long enough for the sentinels to give up on it, and to have another one promoted.
    plan: [{ id: 'f1', kind: 'partition', at: 2_000, until: 14_000, params: { shape: 'leader' } }],
    source: SENTINEL,
    versions: ['7'],
  },
  {
    name: 'stale-reads',
    shows: 'a replica returns stale values',
    violation: 'linearizable/nonlinearizable',
    workload: 'register',
    nemesis: ['partition'],
    settings: { timeLimitMs: 15_000, options: { reads: 'replica' } },
    source: 'https://redis.io/docs/latest/operate/oss_and_stack/management/replication/',
    versions: ['7'],
  },
  {
    name: 'one-node',
    shows: 'a single node that syncs every write loses none in a crash',
    violation: null,
    workload: 'register',
    nemesis: ['kill'],
    settings: { nodes: 1, timeLimitMs: 30_000 },
    source: 'https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/',
    versions: ['7'],
  },
  {
    name: 'late-lock',
    shows: 'a Redlock has two holders when the first works past its validity time',
    violation: 'mutex/mutual-exclusion',
    workload: 'lock',
    nemesis: [],
    settings: { timeLimitMs: 15_000, options: { replication: 'off', locks: 'trusted' } },
    source: 'https://martin.kleppmann.com/2016/02/08/how-to-do-distributed-locking.html',
    versions: ['7'],
  },
  {
    name: 'valid-lock',
    shows: 'no other client gets a Redlock while it is valid',
    violation: null,
    workload: 'lock',
    nemesis: ['kill', 'pause'],
    settings: { timeLimitMs: 30_000, options: { replication: 'off' } },
    source: REDLOCK,
    versions: ['7'],
  },
  {
    name: 'confirmed-writes',
    shows: 'writes that WAIT confirmed on both replicas survive a failover',
    violation: null,
    workload: 'set',
    nemesis: ['partition'],
    settings: { timeLimitMs: 30_000, options: { wait: 2 } },
    plan: [
      { id: 'f1', kind: 'partition', at: 2_000, until: 10_000, params: { shape: 'leader' } },
      { id: 'f2', kind: 'pause', at: 17_000, until: 25_000, targets: { select: 'leader' } },
    ],
    source: 'https://redis.io/docs/latest/commands/wait/',
    versions: ['7'],
  },
];
