// The maintenance commands of etcd: https://etcd.io/docs/v3.4/op-guide/maintenance/.

import type { MaintenanceDefinition } from 'ordeal';
import { post, put } from './gateway.ts';

export const maintenance: readonly MaintenanceDefinition[] = [
  {
    name: 'compact',
    // Not `watch`, whose clients read the whole history of a key, or `revisions`, whose checker
    // has to know every compaction.
    workloads: ['register', 'list-append', 'lock', 'lease', 'fenced-register', 'set'],
    async run(node, signal) {
      // etcd refuses to compact the same revision twice, so this creates a new one.
      const { header } = await post(node, 'kv/put', put('compacted', true), signal);
      await post(node, 'kv/compaction', { revision: header.revision, physical: true }, signal);
    },
  },
  { name: 'defragment', run: (node, signal) => post(node, 'maintenance/defragment', {}, signal) },
];
