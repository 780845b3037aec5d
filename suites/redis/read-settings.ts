// Reads the settings of running servers, to select the advice in advice.ts.

import type { Redis } from 'ioredis';
import type { Links } from 'ordeal';
import { safestWait } from './advice.ts';
import { infoField, withServer } from './connections.ts';

export interface ServerSettings {
  readonly replicas: number;
  /** Whether it is a sentinel or a member of a Redis Cluster. */
  readonly elects: boolean;
  /** The value of `appendfsync`, `off` without an append-only file, or `unknown`. A sentinel has none. */
  readonly sync?: string;
}

type Selection = Record<string, string | boolean>;

export async function readSettings(cluster: Links, signal: AbortSignal): Promise<Selection> {
  const servers = await Promise.all(
    cluster.nodes.map((node) => withServer(cluster, node, signal, settingsOf).catch(() => null)),
  );
  return selectAdvice(
    servers.filter((server) => server !== null),
    Number(cluster.options['wait']),
  );
}

export function selectAdvice(servers: readonly ServerSettings[], wait: number): Selection {
  const counts = servers.map(({ replicas }) => replicas).filter((count) => count > 0);
  const safest = counts.length === 0 ? 0 : safestWait(Math.min(...counts));
  const policies = servers.map(({ sync }) => sync);
  const failsOver = counts.length > 0 && servers.some(({ elects }) => elects);
  return {
    'unconfirmed-writes': wait < safest && String(safest),
    'unlogged-writes': policies.includes('off'),
    'unsynced-writes': policies.find((sync) => sync === 'everysec' || sync === 'no') ?? false,
    // This advice implies that no setting helps, so all of them must be known.
    'stale-promotion': failsOver && !policies.includes('unknown'),
  };
}

async function settingsOf(client: Redis): Promise<ServerSettings> {
  const info = await client.info();
  if (infoField(info, 'sentinel_masters') !== undefined) return { replicas: 0, elects: true };
  return {
    replicas: Number(infoField(info, 'connected_slaves') ?? 0),
    elects: infoField(info, 'cluster_enabled') === '1',
    sync: infoField(info, 'aof_enabled') === '0' ? 'off' : await syncPolicyOf(client),
  };
}

async function syncPolicyOf(client: Redis): Promise<string> {
  // Many deployments forbid or rename CONFIG. The reply is a list or a map, depending on the protocol.
  const reply = JSON.stringify(await client.config('GET', '*appendfsync*').catch(() => null));
  const [, policy = 'unknown'] = /"appendfsync"[,:]"(\w+)"/.exec(reply) ?? [];
  const pausesSyncs = /"no-appendfsync-on-rewrite"[,:]"yes"/.test(reply);
  return policy === 'always' && pausesSyncs ? 'unknown' : policy;
}
