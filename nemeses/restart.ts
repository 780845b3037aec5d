// Stops nodes as an operator would, and starts them again: they may write down what they like, and
// still be missed. Counterpart: the rolling restarts of jepsen's database suites.

import { defineNemesis, type Targeted } from '../src/faults/vocabulary/nemesis.ts';
import type { NodeId } from '../src/node/types.ts';
import type { Target } from '../src/runtime/faults.ts';
import { nodesSchema, targetSchema } from './parts/schemas.ts';
import { StatusEvidence } from './parts/status-evidence.ts';
import { aimedAt, chooseTargets } from './parts/targets.ts';
import { pickWeighted, type Weighted } from './parts/weights.ts';
import { nodesText } from './parts/words.ts';

const TARGETS: readonly Weighted<Target>[] = [
  [3, { select: 'one' }],
  [3, { select: 'leader' }],
  [1, { select: 'minority' }],
  [1, { select: 'all' }],
];

export const restart = defineNemesis<Targeted, { readonly nodes: readonly NodeId[] }>({
  name: 'restart',
  summary: 'gracefully stops one node, a minority, the leader or all, and restarts them',
  restartsAnyNode: true,
  durationMs: { minimum: 500, maximum: 3_500 },
  draw: (random) => ({ targets: pickWeighted(random, TARGETS) }),
  schema: { targets: targetSchema },
  needs: () => ['stop'],
  resolve: ({ targets }, view, random) => chooseTargets(targets, view, random),
  resolvedSchema: { nodes: nodesSchema },
  actors: ({ nodes }) => nodes,
  asks: ({ nodes }) => ({ nodes: nodes.map((node) => ({ node, status: 'stopped' })) }),
  healed: 'first',
  evidence: ({ nodes }, { cluster, mechanism }) =>
    new StatusEvidence(cluster, mechanism('stop'), nodes, ['down']),
  evidenceRules: [
    {
      fault: 'restart',
      measured: ['state'],
      threshold: 'every target is down at every check',
      otherwise: '`n2 down, then running`',
    },
  ],
  text: ({ nodes }) => nodesText(nodes),
  color: { light: '#6b5b3e', dark: '#d8c79a' },
  aimed: (fields, { nodes }) => aimedAt(fields, nodes),
});
