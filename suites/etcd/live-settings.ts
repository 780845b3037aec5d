// Decides which of the advice in advice.ts applies to a running cluster.

import type { Links } from 'ordeal';
import { metricIn } from './status.ts';
import { send, textOf } from './transport.ts';

/** etcd syncs a new log and its directory before it applies `--unsafe-no-fsync`. */
const SYNCS_AT_CREATION = 2;

export async function applicableAdvice(
  node: Links,
  signal: AbortSignal,
): Promise<Record<string, boolean>> {
  // The API does not report etcd's settings.
  const metrics = await send(node, { path: '/metrics', signal }).then(textOf, () => '');
  return {
    'serializable-reads': node.options['reads'] === 'serializable',
    'no-fsync':
      metricIn(metrics, 'etcd_server_has_leader') === 1 &&
      metricIn(metrics, 'etcd_disk_wal_fsync_duration_seconds_count') <= SYNCS_AT_CREATION,
  };
}
