// MariaDB Galera Cluster, in which every node takes writes.

import { mariadb } from '../../images/mariadb/stand-in.ts';
import type { Deployment } from '../../support/deployment.ts';

const writes = { await: 'writes' };

export default {
  client: 'mysql',
  images: [mariadb],
  failover: {
    steps: [{ inject: 'isolate', on: 'minority' }, writes, { await: 'reads' }],
    params: { failoverMs: 8_000 },
  },
  unsafe: {
    // Stale reads need a read right after a commit on another node.
    'sync-wait': { env: { SYNC_WAIT: '0' }, flags: '--rate 300 --keys 2' },
    'unsynced-commits': {
      env: { FLUSH: '2', FLAGS: '--innodb-flush-log-at-timeout=60' },
      steps: [writes, { inject: 'power', on: 'all' }, { await: 'time', failovers: 0.1 }],
    },
  },
} satisfies Deployment;
