// The faults that only pods have. In all of them, Kubernetes decides when a node returns.

import type { Asks } from '../../src/faults/vocabulary/asks.ts';
import { defineNemesis, type Need, type Targeted } from '../../src/faults/vocabulary/nemesis.ts';
import type { NodeId } from '../../src/node/types.ts';
import type { Target } from '../../src/runtime/faults.ts';
import { OutsideEvidence } from '../parts/outside-evidence.ts';
import { nodesSchema, objectSchema, targetSchema } from '../parts/schemas.ts';
import { StatusEvidence } from '../parts/status-evidence.ts';
import { aimedAt, chooseTargets } from '../parts/targets.ts';
import { pickWeighted, type Weighted } from '../parts/weights.ts';
import { nodesText } from '../parts/words.ts';
import { rolloutEvidence } from './rollout-evidence.ts';

export type PodFault = 'api-outage' | 'crash' | 'delete' | 'rollout';

interface Planned extends Targeted {
  readonly params: { readonly type: PodFault };
}

interface Resolved {
  readonly nodes: readonly NodeId[];
  readonly type: PodFault;
}

const TYPES: Readonly<Record<PodFault, { readonly need: Need; readonly text: string }>> = {
  'api-outage': { need: 'cut-outside', text: 'cut from the API server' },
  crash: { need: 'crash-in-place', text: 'crashed in place' },
  delete: { need: 'replace-pods', text: 'deleted' },
  rollout: { need: 'replace-pods', text: 'rolled out' },
};

/** A rollout takes longer than a generated fault may last, and a crash needs the user's consent. */
const GENERATED: readonly Weighted<readonly [PodFault, Target]>[] = [
  [2, ['api-outage', { select: 'leader' }]],
  [1, ['api-outage', { select: 'all' }]],
  [2, ['delete', { select: 'leader' }]],
  [1, ['delete', { select: 'all' }]],
];

const typeSchema = { enum: Object.keys(TYPES) };

export const pod = defineNemesis<Planned, Resolved>({
  name: 'pod',
  summary: 'cuts pods from the API server, crashes or deletes them, or rolls them out',
  needsServers: true,
  needsPods: true,
  onRequestOnly: true,
  includes: 'kill',
  durationMs: { minimum: 2_000, maximum: 8_000 },
  draw(random) {
    const [type, targets] = pickWeighted(random, GENERATED);
    return { targets, params: { type } };
  },
  schema: { targets: targetSchema, params: objectSchema({ type: typeSchema }, {}) },
  needs: ({ params }) => [TYPES[params.type].need],
  resolve: ({ targets, params }, view, random) => ({
    ...chooseTargets(targets, view, random),
    type: params.type,
  }),
  resolvedSchema: { nodes: nodesSchema, type: typeSchema },
  actors: ({ nodes }) => nodes,
  asks: asksOf,
  once: ({ nodes, type }) => (type === 'rollout' ? [{ type: 'roll-out', nodes }] : []),
  healed: ({ params }) => (params.type === 'api-outage' ? undefined : 'first'),
  evidence({ nodes, type }, context) {
    if (type === 'rollout') return rolloutEvidence(context);
    const mechanism = context.mechanism(TYPES[type].need);
    return type === 'api-outage'
      ? new OutsideEvidence(context.cluster, mechanism, nodes)
      : new StatusEvidence(context.cluster, mechanism, nodes, ['down']);
  },
  evidenceRules: [
    {
      fault: 'pod',
      measured: ['pods'],
      threshold:
        'every target drops a probe to the API server, has ended, or has a new pod that is ready',
      otherwise: '`n1 still reached the API server`',
    },
  ],
  text: ({ nodes, type }) => `${nodesText(nodes)} ${TYPES[type].text}`,
  color: { light: '#2f5fb3', dark: '#8fb2f0' },
  aimed: (fields, { nodes }) => aimedAt(fields, nodes),
});

function asksOf({ nodes, type }: Resolved): Asks {
  if (type === 'rollout') return {};
  if (type === 'api-outage')
    return { outside: nodes.map((node) => ({ node, reach: 'api-server' })) };
  const status = type === 'crash' ? 'down' : 'stopped';
  return { nodes: nodes.map((node) => ({ node, status, mayReturn: true })) };
}
