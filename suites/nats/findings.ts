// Known anomalies of NATS JetStream, and their controls.

import type { FaultPlan, Finding } from 'ordeal';

const JEPSEN = 'https://jepsen.io/analyses/nats-2.12.1';
const DOCUMENTS = 'https://docs.nats.io/nats-concepts/jetstream';

const targets = { select: 'nodes', nodes: ['n1'] } as const;
/** `lastCopy` keeps the fault on n1, whichever minority the run would otherwise damage. */
const bitFlip = { type: 'bit-flip', files: ['streams/*/msgs/*.blk'], lastCopy: true };

/** n1 restarts on a damaged file, and becomes the leader. Not every flipped bit loses a message. */
const damagedLeader: FaultPlan = [
  { id: 'f1', kind: 'kill', at: 3_000, until: 5_000, targets },
  ...[3_500, 3_800, 4_100].map((at, turn) => ({
    id: `f${turn + 2}`,
    kind: 'disk',
    at,
    until: at + 200,
    targets,
    params: bitFlip,
  })),
  {
    id: 'f5',
    kind: 'own',
    at: 11_000,
    until: 12_000,
    targets,
    params: { name: 'transfer-leader', value: null },
  },
];

export const findings: readonly Finding[] = [
  {
    name: 'memory',
    shows: 'an in-memory stream on one node is lost when the node is killed',
    violation: 'set-full/lost-element',
    workload: 'set',
    nemesis: ['kill'],
    settings: { timeLimitMs: 15_000, options: { storage: 'memory', replicas: 1 } },
    source: `${DOCUMENTS}/streams`,
    versions: ['2.9'],
  },
  {
    name: 'duplicates',
    shows: 'retried publishes are deduplicated only within a time window',
    violation: 'set-full/duplicate-elements',
    workload: 'set',
    nemesis: ['pause', 'partition'],
    settings: { timeLimitMs: 20_000, options: { publish: 'until-acknowledged', window: 100 } },
    source: 'https://docs.nats.io/using-nats/developer/develop_jetstream/model_deep_dive',
    versions: ['2.9'],
  },
  {
    name: 'diverged-replicas',
    shows:
      'after the leader is partitioned, a stream’s replicas diverge but all report being current',
    violation: 'set-full/lost-element',
    workload: 'set',
    nemesis: ['partition'],
    plan: [2_000, 9_000, 16_000, 23_000].map((at, index) => ({
      ...{ id: `f${index + 1}`, kind: 'partition', params: { shape: 'leader' } },
      ...{ at, until: at + 5_000 },
    })),
    settings: { timeLimitMs: 32_000 },
    source: 'docs/findings/nats-diverged-replicas.md',
    versions: ['2.9.10'],
  },
  {
    name: 'replicated',
    shows: 'three file-backed replicas keep acknowledged messages, whichever nodes are killed',
    violation: null,
    workload: 'set',
    nemesis: ['kill'],
    settings: { timeLimitMs: 30_000 },
    source: `${DOCUMENTS}/streams`,
    versions: ['2.9'],
  },
  {
    name: 'power-loss',
    shows: 'acknowledged messages are lost when all nodes lose power',
    violation: 'set-full/lost-element',
    workload: 'set',
    nemesis: ['power'],
    settings: { timeLimitMs: 12_000 },
    plan: [
      {
        id: 'f1',
        kind: 'power',
        at: 3_000,
        until: 3_500,
        targets: { select: 'all' },
        params: { unsynced: 'lost' },
      },
    ],
    source: JEPSEN,
    versions: ['2.9'],
  },
  {
    name: 'damaged-file',
    shows:
      'a replica with flipped bits in a file is not repaired, and as leader it lacks acknowledged messages',
    violation: 'set-full/lost-element',
    workload: 'set',
    nemesis: ['kill', 'disk', 'transfer-leader'],
    settings: { timeLimitMs: 15_000, rate: 50, keys: 15, options: { reads: 'leader' } },
    plan: damagedLeader,
    source: JEPSEN,
    versions: ['2.9'],
  },
  {
    name: 'intact-file',
    shows: 'without the flipped bits, the same restarted leader has every acknowledged message',
    violation: null,
    workload: 'set',
    nemesis: ['kill', 'transfer-leader'],
    settings: { timeLimitMs: 15_000, rate: 50, keys: 15, options: { reads: 'leader' } },
    plan: damagedLeader.filter(({ kind }) => kind !== 'disk'),
    source: `${DOCUMENTS}/streams`,
    versions: ['2.9'],
  },
];
