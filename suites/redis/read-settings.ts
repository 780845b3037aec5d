// Reads the settings of running servers, to select the advice in advice.ts.

import type { Redis } from 'ioredis';
import type { Links } from 'ordeal';
import { safestWait } from './advice.ts';
import { infoField, withServer } from './connections.ts';

export interface ServerSettings {
  readonly replicas: number;
  /** The setting with which it acknowledges a write that is not on disk. */
  readonly unsynced: string | undefined;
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
  return {
    'unconfirmed-writes': wait < safest && String(safest),
    'unsynced-writes': servers.find(({ unsynced }) => unsynced)?.unsynced ?? false,
    'stale-promotion': counts.length > 0,
  };
}

/** Null for a sentinel. */
async function settingsOf(client: Redis): Promise<ServerSettings | null> {
  const info = await client.info();
  if (infoField(info, 'sentinel_masters') !== undefined) return null;
  const replicas = Number(infoField(info, 'connected_slaves') ?? 0);
  if (infoField(info, 'aof_enabled') === '0') return { replicas, unsynced: 'appendonly no' };
  // Many deployments forbid or rename CONFIG.
  const reply = await client.call('CONFIG', 'GET', 'appendfsync').catch(() => null);
  const [policy] = /\b(everysec|no)\b/.exec(JSON.stringify(reply)) ?? [];
  return { replicas, unsynced: policy && `appendfsync ${policy}` };
}
