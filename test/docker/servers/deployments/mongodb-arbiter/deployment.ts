// A primary, a secondary and an arbiter, which has no users. A health check initiates the set,
// and raises its default write concern from w: 1.

import { images } from '../../images/mongo/images.ts';
import type { Deployment } from '../../support/deployment.ts';

export default {
  client: 'mongodb',
  images,
  // The new primary cannot acknowledge a majority write until the old one is back. The wait
  // is the one that the gate derives from the config.
  failover: {
    steps: [
      { inject: 'isolate', on: 'leader' },
      { await: 'time', failovers: 3 },
    ],
  },
  unsafe: { 'write-concern': { env: { IMPLICIT_CONCERN: 'true' } } },
} satisfies Deployment;
