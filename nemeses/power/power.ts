// Cuts the power of nodes: they die, and lose writes that they had not synced. A kill leaves those
// writes in the page cache. Counterpart: jepsen.lazyfs.

import { defineNemesis, type Targeted } from '../../src/faults/vocabulary/nemesis.ts';
import type { NodeId } from '../../src/node/types.ts';
import type { PowerFate, Target } from '../../src/runtime/faults.ts';
import { filesIn } from '../parts/file-evidence.ts';
import { nodesSchema, targetSchema } from '../parts/schemas.ts';
import { chooseStorageTargets } from '../parts/storage-targets.ts';
import { aimedAt } from '../parts/targets.ts';
import { pickWeighted, type Weighted } from '../parts/weights.ts';
import { nodesText } from '../parts/words.ts';
import { PowerEvidence } from './evidence.ts';

/** Replication hides a missing sync unless most nodes lose power together. */
const TARGETS: readonly Weighted<Target>[] = [
  [2, { select: 'one' }],
  [2, { select: 'minority' }],
  [2, { select: 'leader' }],
  [4, { select: 'all' }],
];

const FATES: readonly Weighted<PowerFate>[] = [
  [2, 'lost'],
  [1, 'partial'],
  [1, 'torn'],
];

interface PowerLoss extends Targeted {
  readonly params: { readonly unsynced: PowerFate };
}

interface ResolvedPowerLoss {
  readonly nodes: readonly NodeId[];
  readonly unsynced: PowerFate;
}

const fateSchema = { enum: FATES.map(([, fate]) => fate) };

export const power = defineNemesis<PowerLoss, ResolvedPowerLoss>({
  name: 'power',
  huntWeight: 1,
  summary: 'cuts the power of nodes; unsynced data is lost, partly kept or torn',
  onRequestOnly: true,
  includes: 'kill',
  durationMs: { minimum: 500, maximum: 3_500 },
  briefMs: 20,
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
  needs: () => ['power-loss'],
  resolve: ({ targets, params }, view, random) => ({
    ...chooseStorageTargets(targets, view, random),
    unsynced: params.unsynced,
  }),
  resolvedSchema: { nodes: nodesSchema, unsynced: fateSchema },
  actors: ({ nodes }) => nodes,
  asks: ({ nodes, unsynced }) => ({
    nodes: nodes.map((node) => ({ node, status: 'down', power: unsynced })),
  }),
  healed: 'first',
  evidence: ({ nodes }, { cluster, mechanism }) =>
    new PowerEvidence(cluster, mechanism('power-loss'), nodes),
  filesIn,
  evidenceRules: [
    {
      fault: 'power',
      measured: ['state', 'storage'],
      threshold: 'every target is down; of servers, at least one had written to its volumes',
      otherwise: '`n1 was only killed: it has no data directory or volume`',
    },
  ],
  text: ({ nodes, unsynced }) =>
    `${nodesText(nodes)} (unsynced data is ${unsynced === 'partial' ? 'partly kept' : unsynced})`,
  color: { light: '#7a1f4b', dark: '#f0a3c8' },
  aimed: (fields, { nodes }) => aimedAt(fields, nodes),
});
