// Chooses the instance of a service that a step addresses, and finds its address.

import type { Links } from '../../config/definition.ts';
import type { NodeId } from '../../node/types.ts';
import { endpointOf } from '../hooks/http-status.ts';
import type { Endpoint } from '../http/endpoint.ts';
import type { Step } from './step.ts';

/** The instance `turn` places after the client's own. Spares and removed nodes are left out. */
export function chooseNode(nodes: Step['nodes'], links: Links, turn: number): NodeId {
  const present = links.nodes.filter((node) => nodes === 'all' || nodes.includes(node));
  const candidates = present.length > 0 || nodes === 'all' ? present : nodes;
  const first = Math.max(0, candidates.indexOf(links.home));
  return candidates[(first + turn) % candidates.length] as NodeId;
}

export function urlOf(links: Links, node: NodeId, port?: number | string): string {
  return stepEndpoint(links, node, port).url;
}

/** A step may write the number of its port as a string. */
export function stepEndpoint(links: Links, node: NodeId, port?: number | string): Endpoint {
  return endpointOf(links, /^\d+$/.test(`${port}`) ? Number(port) : port, node);
}
