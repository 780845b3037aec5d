// Requests a queue's leader from the management plugin, which is the only source in RabbitMQ 3.

import type { Links } from 'ordeal';
import { loginOf } from '../connect.ts';

/** The node's Erlang name, or null without the plugin or the right to use it. Rejects after a timeout. */
export async function nameOverHttp(node: Links, signal: AbortSignal): Promise<string | null> {
  const overview = await get(node, 'overview', signal);
  signal.throwIfAborted();
  return overview?.node ?? null;
}

export async function leaderOverHttp(
  node: Links,
  queue: string,
  signal: AbortSignal,
): Promise<string | undefined> {
  const reply = await get(
    node,
    `queues/${encodeURIComponent(loginOf(node).vhost)}/${queue}`,
    signal,
  );
  // A classic queue has only a node.
  return reply?.leader ?? reply?.node;
}

async function get(
  node: Links,
  path: string,
  signal: AbortSignal,
): Promise<{ readonly node?: string; readonly leader?: string } | null> {
  const ports = node.addresses[node.home];
  const address = ports?.['management'] ?? ports?.['port-15672'];
  // A client with TLS must not send its password in plain text.
  if (address === undefined || node.tls) return null;
  const { username, password } = loginOf(node);
  const headers = {
    authorization: `Basic ${Buffer.from(`${username}:${password}`).toString('base64')}`,
  };
  // For statistics, the node would wait for its unreachable peers.
  const url = `http://${address.host}:${address.port}/api/${path}?disable_stats=true`;
  return fetch(url, { headers, signal, redirect: 'error' })
    .then(async (response) => Object(await response.json()))
    .catch(() => null);
}
