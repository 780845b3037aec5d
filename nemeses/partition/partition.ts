// Cuts the network between nodes. Clients reach every node all the time. Counterpart:
// jepsen.nemesis/partitioner.

import { defineNemesis } from '../../src/faults/vocabulary/nemesis.ts';
import type { NodeId } from '../../src/node/types.ts';
import type { Link } from '../../src/runtime/faults.ts';
import { LinkEvidence } from '../parts/link-evidence.ts';
import { askOf, sendersOf } from '../parts/links.ts';
import { bothEvidence, OutsideEvidence } from '../parts/outside-evidence.ts';
import { linksSchema, nameSchema, nodesSchema, objectSchema } from '../parts/schemas.ts';
import { pickWeighted, type Weighted } from '../parts/weights.ts';
import { nodesText } from '../parts/words.ts';
import { cutText } from './cut-text.ts';
import { amongNodes, type CutLinks, fewerLinks, type Outside } from './fewer-links.ts';
import { cutBetween } from './grudges.ts';
import { type Cut, cutLinks, type PartitionShape } from './shapes.ts';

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

interface ResolvedPartition {
  readonly cut: readonly Link[];
  readonly outside?: Outside;
}

const outsideSchema = objectSchema({ nodes: nodesSchema }, { probes: { type: 'boolean' } });

export const partition = defineNemesis<Partition, ResolvedPartition>({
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
        outside: outsideSchema,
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
    if ('outside' in params && params.shape !== 'links')
      return [{ field: 'params/outside', message: 'applies only to the shape links' }];
    const stranger = 'outside' in params && params.outside?.nodes.find((id) => !nodes.includes(id));
    if (stranger)
      return [{ field: 'params/outside', message: `names an unknown node: ${stranger}` }];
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
  needs: ({ params }) => ('outside' in params ? ['cut-links', 'cut-outside'] : ['cut-links']),
  resolve({ params }, view, random) {
    if (params.shape === 'links')
      return { cut: params.cut, ...(params.outside && { outside: params.outside }) };
    const { isolated: nodes, ...resolved }: Cut =
      params.shape === 'isolate'
        ? isolation(params, view.nodes)
        : cutLinks(params.shape, view, random);
    // Otherwise an isolated pod could keep its lease in the API server, and with it its role.
    return nodes && view.hasOutside ? { ...resolved, outside: { nodes } } : resolved;
  },
  resolvedSchema: { cut: linksSchema },
  optionalResolvedSchema: { outside: outsideSchema },
  actors: ({ cut }) => sendersOf(cut),
  asks({ cut, outside }) {
    const links = askOf(cut, { cut: true });
    const reach = outside?.probes ? 'all' : 'all-but-probes';
    return outside ? { links, outside: outside.nodes.map((node) => ({ node, reach })) } : { links };
  },
  evidence({ cut, outside }, { cluster, mechanism }) {
    const links = new LinkEvidence(cluster, mechanism('cut-links'), cut, true);
    if (outside === undefined) return links;
    return bothEvidence(
      links,
      new OutsideEvidence(cluster, mechanism('cut-outside'), outside.nodes),
    );
  },
  evidenceRules: [
    {
      fault: 'partition',
      measured: ['drops'],
      threshold:
        'every cut link whose sender runs still drops a probe just before it is healed, and something was dropped',
      otherwise: '`12 messages dropped on 4 links; in the end none on n1→n2`',
    },
  ],
  text: ({ cut, outside }) => cutText(cut) + outsideText(outside),
  color: { light: '#7b5aa6', dark: '#b79be0' },
  aimed: (fields, { cut, outside }) =>
    cut.length === 0 ? fields : { params: { shape: 'links', cut, ...(outside && { outside }) } },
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

function isolation({ nodes }: Isolation, all: readonly NodeId[]): Cut {
  const others = all.filter((node) => !nodes.includes(node));
  return { cut: cutBetween(nodes, others), isolated: nodes };
}

function outsideText(outside: Outside | undefined): string {
  if (outside === undefined) return '';
  return `, and ${nodesText(outside.nodes)} | API server${outside.probes ? ', probes' : ''}`;
}
