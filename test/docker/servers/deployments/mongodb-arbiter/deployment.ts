// A primary, a secondary and an arbiter, which has no users. A health check initiates the set.

import { images } from '../../images/mongo/images.ts';
import type { Deployment } from '../../support/deployment.ts';

export default {
  client: 'mongodb',
  images,
  // The new primary cannot acknowledge a majority write until the old one is back.
  failover: {
    params: { failoverMs: 12_000 },
    steps: [
      { inject: 'isolate', on: 'leader' },
      { await: 'time', failovers: 2 },
    ],
  },
  unsafe: { 'write-concern': { client: { writeConcern: 'default', readConcern: 'local' } } },
} satisfies Deployment;
