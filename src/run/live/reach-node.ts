// The two ways to reach a node. Each rejects if the node is of the other kind.

import { assert } from '../../base/errors.ts';
import type { NodeId } from '../../node/types.ts';
import type { Address, Cluster, Connection } from '../../runtime/types.ts';

/** Rejects where the nodes are servers. */
export function connectTo(cluster: Cluster, client: string, node: NodeId): Promise<Connection> {
  if (cluster.messages !== undefined) return cluster.messages.connect(client, node);
  return Promise.reject(new Error(`${node} is a server and does not support the message protocol`));
}

/** Rejects where the nodes have no ports of their own. */
export async function endpointOf(
  cluster: Cluster,
  client: string,
  node: NodeId,
  port: string,
): Promise<Address> {
  const address = await cluster.servers?.endpoint(client, node, port);
  assert(address !== undefined, `${node} uses the message protocol and has no port '${port}'`);
  return address;
}
