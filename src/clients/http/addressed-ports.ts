// Finds the ports of the system's nodes that a URL refers to by address.

import type { Links } from '../../config/definition.ts';
import type { NodeId } from '../../node/types.ts';

/** In the order of the nodes. */
export function addressedPorts(
  { nodes, addresses }: Pick<Links, 'nodes' | 'addresses'>,
  { protocol, hostname, port }: URL,
): readonly (readonly [node: NodeId, port: string])[] {
  const number = Number(port || (protocol === 'https:' ? 443 : 80));
  return nodes.flatMap((node) =>
    Object.entries(addresses[node] ?? {})
      .filter(([, address]) => address.host === hostname && address.port === number)
      .map(([name]) => [node, name] as const),
  );
}
