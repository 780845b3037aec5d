// Kills nodes in the middle of a sync, which a kill at a random time hardly ever does. The unsynced
// data is lost, torn or kept. Counterpart: the crash points of SQLite's and TigerBeetle's tests.

import type { JsonObject } from '../../src/base/json.ts';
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
  readonly params: SyncCrash;
}

interface SyncCrash {
  readonly unsynced: UnsyncedFate;
  /** Which sync, counted from 1. Default: the next one. */
  readonly sync?: number;
}

interface ResolvedKillAtSync extends SyncCrash {
  readonly nodes: readonly NodeId[];
}

export const fateSchema: JsonObject = { enum: FATES.map(([, fate]) => fate) };
export const syncSchema: JsonObject = { type: 'integer', minimum: 1, maximum: 1_000 };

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
      properties: { unsynced: fateSchema, sync: syncSchema },
      additionalProperties: false,
    },
  },
  needs: () => ['kill-at-sync'],
  resolve: ({ targets, params }, view, random) => ({
    ...chooseStorageTargets(targets, view, random),
    ...params,
  }),
  resolvedSchema: { nodes: nodesSchema, unsynced: fateSchema },
  optionalResolvedSchema: { sync: syncSchema },
  actors: ({ nodes }) => nodes,
  asks: ({ nodes, unsynced, sync }) => ({
    nodes: nodes.map((node) => ({ node, status: 'doomed', unsynced, ...(sync && { sync }) })),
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
  text: ({ nodes, unsynced, sync = 1 }) =>
    `${nodesText(nodes)} (${sync > 1 ? `in sync ${sync}; ` : ''}unsynced data is ${unsynced})`,
  aimed: (fields, { nodes }) => aimedAt(fields, nodes),
});
