// Reads a server's role in a stream over the client connection, without a system account.

import type { StreamInfo } from 'nats';
import type { Links, StatusAnswer } from 'ordeal';
import { accessProblem, withConnection } from './connect.ts';
import { request } from './streams/api.ts';

/** Only the leader replies, and it needs no peer for that. A server that stays silent does not lead. */
const LEADER_MS = 700;

export function statusIn(stream: string, node: Links, signal: AbortSignal): Promise<StatusAnswer> {
  return withConnection(node, signal, async (connection) => {
    const {
      server_name: server = '',
      version = '',
      cluster = null,
      jetstream = false,
    } = connection.info ?? {};
    const subject = `$JS.API.STREAM.INFO.${stream}`;
    const reply = await request<StreamInfo>(connection, subject, null, {
      timeoutMs: LEADER_MS,
    }).catch((error: unknown) => {
      if (accessProblem(error) !== null) throw error;
      return null;
    });
    const leads = cluster === null || reply?.cluster?.leader === server;
    return {
      role: leads ? 'leader' : 'follower',
      details: { version, server, cluster, jetstream },
    };
  });
}

export function whyNotReady(statuses: readonly (StatusAnswer | null)[]): string | null {
  const servers = statuses.flatMap((status) => status?.details ?? []);
  if (servers.length < statuses.length) return 'a server does not accept connections';
  if (!servers.some(({ jetstream }) => jetstream)) return 'no server has JetStream enabled';
  const areSeveral = new Set(servers.map(({ server }) => server)).size > 1;
  const alone = servers.find(({ cluster }) => cluster === null);
  return areSeveral && alone ? `the server ${alone['server']} has no cluster configuration` : null;
}
