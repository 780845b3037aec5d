// Reads the settings of the client and the running servers, to select the advice in advice.ts.

import type { Links, NodeId } from 'ordeal';
import { adminCommand } from './admin-server.ts';

/** Leaves time for the client's own advice if an AdminServer does not reply. */
const ADMIN_MS = 4_000;

export async function readSettings(
  cluster: Links,
  signal: AbortSignal,
): Promise<Record<string, string | boolean>> {
  const { reads } = cluster.options;
  const limit = AbortSignal.any([signal, AbortSignal.timeout(ADMIN_MS)]);
  const skips = await Promise.all(
    cluster.nodes.map((node) => skipsSync(cluster, node, limit).catch(() => false)),
  );
  return {
    'local-reads': reads !== 'written' && String(reads),
    'unsynced-log': skips.includes(true),
  };
}

/** Only the AdminServer reports `forceSync`. */
async function skipsSync(cluster: Links, node: NodeId, signal: AbortSignal): Promise<boolean> {
  const properties = await adminCommand(cluster, node, 'system_properties', { signal });
  return properties['zookeeper.forceSync'] === 'no';
}
