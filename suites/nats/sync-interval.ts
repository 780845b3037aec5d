// Reads `sync_interval` from the monitoring port. An ordinary account cannot request it.

import type { Links } from 'ordeal';

interface SyncConfig {
  readonly sync_always?: boolean;
  /** In nanoseconds. */
  readonly sync_interval?: number;
}

/** Leaves time to give the advice if a firewall drops the request. */
const MONITOR_MS = 3_000;

/** Describes the interval, or resolves to false if the servers sync every write. */
export async function lazySyncOf(
  { nodes, addresses }: Links,
  signal: AbortSignal,
): Promise<string | false> {
  const limit = AbortSignal.any([signal, AbortSignal.timeout(MONITOR_MS)]);
  const read = async (node: string): Promise<SyncConfig | undefined> => {
    const monitor = addresses[node]?.['monitor'] ?? addresses[node]?.['port-8222'];
    if (monitor === undefined) return undefined;
    const response = await fetch(`http://${monitor.host}:${monitor.port}/varz`, {
      signal: limit,
      redirect: 'error',
    });
    return Object(await response.json()).jetstream?.config;
  };
  const replies = await Promise.all(nodes.map((node) => read(node).catch(() => undefined)));
  const configs = replies.flatMap((config) => config ?? []);
  if (configs.length === 0)
    return 'every 2 minutes by default (Ordeal could not read your setting on port 8222)';
  const lazy = configs.find((config) => !config.sync_always);
  if (lazy === undefined) return false;
  return lazy.sync_interval ? `every ${lazy.sync_interval / 1e9} s` : 'periodically';
}
