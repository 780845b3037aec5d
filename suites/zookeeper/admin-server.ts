// Commands of ZooKeeper's AdminServer, whose port a node must declare.

import type { Links, NodeId } from 'ordeal';

export const ADMIN_PORT = 8080;

const CAUSES: Readonly<Record<number, string>> = {
  401: 'the login was refused',
  403: 'the user needs all rights on the root znode',
  429: 'the server limits its rate; lower zookeeper.admin.rateLimiterIntervalInMS',
  503: 'it is disabled, or the server has no quorum',
};

export async function adminCommand(
  links: Links,
  node: NodeId,
  command: string,
  init: RequestInit,
): Promise<Record<string, unknown>> {
  const ports = links.addresses[node];
  const address = ports?.['admin'] ?? ports?.[`port-${ADMIN_PORT}`];
  if (address === undefined)
    throw new Error(`${node} does not expose the AdminServer's port, ${ADMIN_PORT}`);
  const url = `http://${address.host}:${address.port}/commands/${command}`;
  const response = await fetch(url, { ...init, redirect: 'manual' });
  const text = await response.text();
  const { ok, status } = response;
  const reply = ok ? Object(JSON.parse(text)) : { error: CAUSES[status] ?? `HTTP ${status}` };
  if (reply.error) throw new Error(`the AdminServer refused ${command}: ${reply.error}`);
  return reply;
}

/**
 * The command needs a login, but any login passes unless the root has an ACL. The AdminServer is
 * reached without TLS, so a client with TLS does not send its password there.
 */
export async function takeSnapshot(links: Links, signal: AbortSignal): Promise<void> {
  const { user = 'ordeal', password = 'none' } = links.tls ? {} : links.options;
  const headers = { authorization: `digest ${user}:${password}` };
  await adminCommand(links, links.home, 'snapshot?streaming=false', { headers, signal });
}
