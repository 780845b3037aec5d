// Cuts the network between nodes. Clients reach every node all the time. Counterpart:
// jepsen.nemesis/partitioner.

import { defineNemesis } from '../../src/faults/vocabulary/nemesis.ts';
import type { NodeId } from '../../src/node/types.ts';
import type { Link } from '../../src/runtime/faults.ts';
import { LinkEvidence } from '../parts/link-evidence.ts';
import { askOf, sendersOf } from '../parts/links.ts';
import { linksSchema, nameSchema } from '../parts/schemas.ts';
import { pickWeighted, type Weighted } from '../parts/weights.ts';
import { cutText } from './cut-text.ts';
import { amongNodes, type CutLinks, fewerLinks } from './fewer-links.ts';
import { cutBetween } from './grudges.ts';
import { cutLinks, type PartitionShape } from './shapes.ts';

/** Those that leave a leader behind which does not know it is one no more come oftener. */
const SHAPES: readonly Weighted<PartitionShape>[] = [
  [2, 'halves'],
  [1, 'one-node'],
  [3, 'leader'],
  [2, 'majority-ring'],
  [1, 'bridge'],
  [2, 'one-way'],
];

/** Cuts these nodes off from all others, however many the cluster has. */
interface Isolation {
  readonly shape: 'isolate';
  readonly nodes: readonly NodeId[];
}

/** A shape that is resolved at the injection, or the exact links. */
interface Partition {
  readonly params: { readonly shape: PartitionShape } | Isolation | CutLinks;
}

export const partition = defineNemesis<Partition, { readonly cut: readonly Link[] }>({
  name: 'partition',
  summary: 'cuts links: halves, one node, the leader, a majority ring, a bridge, one way',
  nodesMin: 2,
  durationMs: { minimum: 700, maximum: 5_000 },
  draw: (random) => ({ params: { shape: pickWeighted(random, SHAPES) } }),
  failover: { params: { shape: 'leader' } },
  schema: {
    params: {
      type: 'object',
      required: ['shape'],
      properties: {
        shape: { enum: [...SHAPES.map(([, shape]) => shape), 'zone', 'links', 'isolate'] },
        nodes: { type: 'array', items: nameSchema, minItems: 1 },
        cut: {
          type: 'array',
          items: {
            type: 'object',
            required: ['from', 'to'],
            properties: { from: nameSchema, to: nameSchema },
            additionalProperties: false,
          },
          minItems: 1,
        },
      },
      additionalProperties: false,
      if: { properties: { shape: { const: 'links' } } },
      // biome-ignore lint/suspicious/noThenProperty: `then` is a keyword of JSON Schema.
      then: { required: ['cut'] },
      else: { not: { required: ['cut'] } },
    },
  },
  problems({ params }, nodes, stubs = []) {
    if ((params.shape === 'isolate') !== 'nodes' in params)
      return [{ field: 'params', message: 'must have nodes exactly if its shape is isolate' }];
    if (params.shape !== 'links' && params.shape !== 'isolate') return [];
    const ends =
      'nodes' in params ? params.nodes : params.cut.flatMap(({ from, to }) => [from, to]);
    const lost = ends.find((node) => !nodes.includes(node) && !stubs.includes(node));
    if (lost === undefined) return [];
    return [
      {
        field: 'nodes' in params ? 'params/nodes' : 'params/cut',
        message: `names an unknown node: ${lost}`,
      },
    ];
  },
  needs: () => ['cut-links'],
  resolve({ params }, view, random) {
    if (params.shape === 'links') return { cut: params.cut };
    if (params.shape !== 'isolate') return cutLinks(params.shape, view, random);
    const others = view.nodes.filter((node) => !params.nodes.includes(node));
    return { cut: cutBetween(params.nodes, others) };
  },
  resolvedSchema: { cut: linksSchema },
  actors: ({ cut }) => sendersOf(cut),
  asks: ({ cut }) => ({ links: askOf(cut, { cut: true }) }),
  evidence: ({ cut }, { cluster, mechanism }) =>
    new LinkEvidence(cluster, mechanism('cut-links'), cut, true),
  evidenceRules: [
    {
      fault: 'partition',
      measured: ['drops'],
      threshold:
        'every cut link whose sender runs still drops a probe just before it is healed, and something was dropped',
      otherwise: '`12 messages dropped on 4 links; in the end none on n1→n2`',
    },
  ],
  text: ({ cut }) => cutText(cut),
  color: { light: '#7b5aa6', dark: '#b79be0' },
  aimed: (fields, { cut }) => (cut.length === 0 ? fields : { params: { shape: 'links', cut } }),
  narrower: ({ params }) =>
    params.shape === 'links' ? fewerLinks(params).map((less) => ({ params: less })) : [],
  among(fields, names) {
    if (fields.params.shape === 'isolate') {
      const nodes = fields.params.nodes.flatMap((node) => names.get(node) ?? []);
      return nodes.length === 0 ? null : { params: { shape: 'isolate', nodes } };
    }
    if (fields.params.shape !== 'links') return fields;
    const params = amongNodes(fields.params, names);
    return params === null ? null : { params };
  },
});
