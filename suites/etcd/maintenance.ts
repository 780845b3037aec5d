// The maintenance commands of etcd: https://etcd.io/docs/v3.4/op-guide/maintenance/.

import type { MaintenanceHook } from 'ordeal';
import { post, prefixed, put } from './gateway.ts';

export const maintenance: Readonly<Record<string, MaintenanceHook>> = {
  async compact(node, signal) {
    // etcd refuses to compact the same revision twice, so this creates a new one.
    const { header } = await post(
      node,
      'kv/put',
      put(prefixed(node, 'ordeal-compacted'), true),
      signal,
    );
    await post(node, 'kv/compaction', { revision: header.revision, physical: true }, signal);
  },
  defragment: (node, signal) => post(node, 'maintenance/defragment', {}, signal),
};
