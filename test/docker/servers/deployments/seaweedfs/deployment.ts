// SeaweedFS with three masters, three volume servers and one filer.

import type { Deployment } from '../../support/deployment.ts';

const writes = { await: 'writes' };
const instant = { await: 'time', failovers: 0.01 };
/** Lost contents are reported once they have been unreadable for this long. */
const system = { recoverWithin: '30s' };
const params = { group: 'volumes' };

export default {
  client: 's3',
  images: [{ name: 'seaweedfs', conda: { packages: ['seaweedfs'], paths: ['bin/weed'] } }],
  failover: { params: { group: 'masters' }, flags: '--rate 10' },
  unsafe: {
    'seaweedfs-unsynced': {
      steps: [writes, { inject: 'power', on: 'all' }, instant],
      system,
      params,
    },
  },
  mistakes: {
    'a missing right': {
      client: { user: 'reader' },
      system: { startWithin: '60s' },
      says: /refused access to the bucket: HTTP 403 AccessDenied/,
    },
    'standalone masters': {
      env: { PEERS: 'none' },
      system: { startWithin: '40s' },
      says: /the cluster did not form: expected one leader among the masters, found 3/,
    },
  },
} satisfies Deployment;
