// The links of a connection or HTTP fault: those that its plan names, or links that are in use.

import type { Random } from '../../src/base/random.ts';
import type { ClusterView } from '../../src/faults/vocabulary/cluster-view.ts';
import type { FieldProblem } from '../../src/faults/vocabulary/nemesis.ts';
import type { NodeId } from '../../src/node/types.ts';
import type { Link } from '../../src/runtime/faults.ts';
import { ALL_CLIENTS } from '../../src/system/node-names.ts';
import { type ChosenLinks, linksFrom } from './links.ts';
import { inOrder } from './words.ts';

/**
 * `clients`: from all clients to the nodes that they use. `services`: to one node or stub from all nodes
 * that call it. `datastores`: all links in use that carry no plain HTTP, or else as `services`.
 */
export type PlannedLinks = 'clients' | 'services' | 'datastores' | readonly Link[];

export function aimAt(planned: PlannedLinks, view: ClusterView, random: Random): ChosenLinks {
  if (typeof planned !== 'string') return { links: planned };
  if (planned === 'clients') return { links: clientLinks(view) };
  const stores = planned === 'datastores' ? datastoreLinks(view) : [];
  const links = stores.length > 0 ? stores : serviceLinks(view, random);
  if (links.length > 0) return { links };
  const note = 'no connection between nodes was observed: the links of clients instead';
  return { links: clientLinks(view), note };
}

/** Clients that connect for each request may have no connection open: then any node may be next. */
function clientLinks({ clients = [], nodes, running }: ClusterView): readonly Link[] {
  const used = inOrder(clients.map(({ to }) => to));
  const callees = used.some((node) => running.includes(node)) ? used : nodes;
  return callees.map((to) => ({ from: ALL_CLIENTS, to }));
}

function datastoreLinks({ nodes, traffic = [], httpCalls = [] }: ClusterView): readonly Link[] {
  return linksFrom(nodes, nodes).filter((link) => isIn(traffic, link) && !isIn(httpCalls, link));
}

function isIn(links: readonly Link[], { from, to }: Link): boolean {
  return links.some((link) => link.from === from && link.to === to);
}

function serviceLinks(
  { traffic, nodes, running, stubs = [] }: ClusterView,
  random: Random,
): readonly Link[] {
  if (traffic === undefined) return linksFrom(nodes, nodes);
  const used = linksFrom(nodes, [...nodes, ...stubs]).filter((link) => isIn(traffic, link));
  if (used.length === 0) return [];
  const live = used.filter(
    ({ from, to }) => running.includes(from) && [...running, ...stubs].includes(to),
  );
  const callee = random.pick(live.length > 0 ? live : used).to;
  return used.filter(({ to }) => to === callee);
}

export function linkProblems(
  planned: PlannedLinks,
  nodes: readonly NodeId[],
  stubs: readonly NodeId[] = [],
): readonly FieldProblem[] {
  if (typeof planned === 'string') return [];
  const known = nodes.join(', ');
  const callees = [...nodes, ...stubs];
  return planned.flatMap(({ from, to }, index): FieldProblem[] => {
    const field = `params/links/${index}`;
    if (from !== ALL_CLIENTS && !nodes.includes(from)) {
      const message = `names an unknown node: ${from} (expected ${known}, or ${ALL_CLIENTS} for the clients)`;
      return [{ field: `${field}/from`, message }];
    }
    if (!callees.includes(to)) {
      return [
        {
          field: `${field}/to`,
          message: `names an unknown node: ${to} (expected ${callees.join(', ')})`,
        },
      ];
    }
    return from === to
      ? [{ field, message: `must join two different nodes, got ${to} twice` }]
      : [];
  });
}

/** The links whose nodes stay in a smaller cluster, by their new names. */
export function linksAmong(
  planned: PlannedLinks,
  names: ReadonlyMap<NodeId, NodeId>,
): PlannedLinks {
  if (typeof planned === 'string') return planned;
  return planned.flatMap((link) => {
    const from = link.from === ALL_CLIENTS ? ALL_CLIENTS : names.get(link.from);
    const to = names.get(link.to);
    return from === undefined || to === undefined ? [] : [{ from, to }];
  });
}
