// Checks that a new cluster could replace its primary, which takes writes long before that.

import type { Links, NodeId } from 'ordeal';
import { facts } from './facts.ts';
import { withClient } from './session.ts';

/** Any user sees whether this view has a row. */
const STATE = `SELECT CASE WHEN NOT pg_is_in_recovery() THEN 'is a primary'
  WHEN EXISTS (SELECT FROM pg_stat_wal_receiver) THEN 'streams' ELSE 'does not stream' END AS state`;
const PATRONI_PORT = 'port-8008';
/** Patroni's API reads its coordination service for these requests. */
const PATRONI_MS = 5_000;

interface PatroniReply {
  readonly synchronous_mode?: boolean | string;
  readonly members?: readonly { readonly role: string }[];
}

/** Throws unless the cluster has as many standbys as the setting `standbys` requires. */
export async function checkFormation(cluster: Links, signal: AbortSignal): Promise<void> {
  const expected = Number(cluster.options['standbys'] ?? 0);
  if (expected === 0) return;
  const states = await Promise.all(
    cluster.nodes.map((node) =>
      withClient(cluster, signal, (client) => client.query(STATE), node).then(
        ({ rows }): string => rows[0].state,
        (error: Error) => {
          // The caller may have another account to try.
          if (facts.client?.logins?.isRefusal(error)) throw error;
          return `does not answer (${error.message})`;
        },
      ),
    ),
  );
  const standbys = cluster.nodes.filter((_, index) => states[index] === 'streams');
  if (standbys.length < expected) {
    const found = cluster.nodes.map((node, index) => `${node} ${states[index]}`).join(', ');
    throw new Error(
      `the cluster did not form: expected ${expected} streaming standbys, but ${found}`,
    );
  }
  const member = standbys.find((node) => cluster.addresses[node]?.[PATRONI_PORT]);
  if (member !== undefined && (await lacksCandidate(cluster, member)))
    throw new Error('the cluster did not form: Patroni has not chosen a synchronous standby');
}

/** In synchronous mode, Patroni promotes only a standby that it has recorded as synchronous. */
async function lacksCandidate({ addresses }: Links, member: NodeId): Promise<boolean> {
  const { host = '', port } = addresses[member]?.[PATRONI_PORT] ?? {};
  const origin = `http://${host.includes(':') ? `[${host}]` : host}:${port}`;
  // The API may require a certificate that the client does not have.
  const read = (path: string): Promise<PatroniReply> =>
    fetch(origin + path, { redirect: 'error', signal: AbortSignal.timeout(PATRONI_MS) })
      .then((response) => response.json() as Promise<PatroniReply>)
      .catch(() => ({}));
  const { synchronous_mode: mode } = await read('/config');
  if (!/^(true|on|quorum)$/.test(String(mode))) return false;
  const { members = [] } = await read('/cluster');
  return !members.some(({ role }) => role === 'sync_standby' || role === 'quorum_standby');
}
