// Kills nodes in the middle of a sync: where what was written is lost, torn, or kept though nobody
// was told. The moment that a real kill hardly ever meets. Counterpart: the crash points of
// SQLite's and TigerBeetle's tests.

import { defineNemesis, type Targeted } from '../../src/faults/vocabulary/nemesis.ts';
import type { NodeId } from '../../src/node/types.ts';
import type { Target, UnsyncedFate } from '../../src/runtime/faults.ts';
import { filesIn } from '../parts/file-evidence.ts';
import { nodesSchema, targetSchema } from '../parts/schemas.ts';
import { chooseStorageTargets } from '../parts/storage-targets.ts';
import { aimedAt } from '../parts/targets.ts';
import { pickWeighted, type Weighted } from '../parts/weights.ts';
import { nodesText } from '../parts/words.ts';
import { CrashEvidence } from './evidence.ts';
import { ServerCrashEvidence } from './server-evidence.ts';

const TARGETS: readonly Weighted<Target>[] = [
  [3, { select: 'one' }],
  [2, { select: 'minority' }],
  [3, { select: 'leader' }],
  [1, { select: 'all' }],
];

const FATES: readonly Weighted<UnsyncedFate>[] = [
  [2, 'lost'],
  [2, 'torn'],
  [1, 'kept'],
];

interface KillAtSync extends Targeted {
  readonly params: { readonly unsynced: UnsyncedFate };
}

interface ResolvedKillAtSync {
  readonly nodes: readonly NodeId[];
  readonly unsynced: UnsyncedFate;
}

const fateSchema = { enum: FATES.map(([, fate]) => fate) };

export const killAtSync = defineNemesis<KillAtSync, ResolvedKillAtSync>({
  name: 'kill-at-sync',
  summary: 'kills nodes during their next sync; unsynced data is lost, torn or kept',
  durationMs: { minimum: 500, maximum: 3_500 },
  draw: (random) => ({
    targets: pickWeighted(random, TARGETS),
    params: { unsynced: pickWeighted(random, FATES) },
  }),
  schema: {
    targets: targetSchema,
    params: {
      type: 'object',
      required: ['unsynced'],
      properties: { unsynced: fateSchema },
      additionalProperties: false,
    },
  },
  needs: () => ['kill-at-sync'],
  resolve: ({ targets, params }, view, random) => ({
    ...chooseStorageTargets(targets, view, random),
    unsynced: params.unsynced,
  }),
  resolvedSchema: { nodes: nodesSchema, unsynced: fateSchema },
  actors: ({ nodes }) => nodes,
  asks: ({ nodes, unsynced }) => ({
    nodes: nodes.map((node) => ({ node, status: 'doomed', unsynced })),
  }),
  healed: 'first',
  evidence: ({ nodes, unsynced }, { cluster, mechanism }) =>
    cluster.servers === undefined
      ? new CrashEvidence(cluster, mechanism('kill-at-sync'), nodes)
      : new ServerCrashEvidence(cluster, mechanism('kill-at-sync'), nodes, unsynced),
  filesIn,
  evidenceRules: [
    {
      fault: 'kill-at-sync',
      measured: ['state', 'storage'],
      threshold: 'at least one target is seen down or restarted; a server’s disk records the crash',
      otherwise: 'the targets that kept running',
    },
  ],
  text: ({ nodes, unsynced }) => `${nodesText(nodes)} (unsynced data is ${unsynced})`,
  aimed: (fields, { nodes }) => aimedAt(fields, nodes),
});
