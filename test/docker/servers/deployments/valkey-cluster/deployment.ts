// A Valkey Cluster.

import type { Deployment } from '../../support/deployment.ts';

export default {
  client: 'redis',
  images: [
    {
      name: 'valkey',
      debian: ['util-linux'],
      conda: { packages: ['valkey-server'], paths: ['bin/valkey-server', 'bin/valkey-cli'] },
    },
  ],
  unsafe: { 'unconfirmed-writes': { client: { wait: 0 } } },
  mistakes: {
    'a cluster without slots': {
      system: { without: ['create-cluster'], startWithin: '20s' },
      says: /the cluster did not form: kv1 has no slots/,
    },
  },
} satisfies Deployment;
