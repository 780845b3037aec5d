// MySQL Group Replication with a single primary.

import { mysql } from '../../images/mysql/stand-in.ts';
import type { Deployment } from '../../support/deployment.ts';

export default {
  client: 'mysql',
  images: [mysql],
  unsafe: {
    'group-consistency': {
      env: { CONSISTENCY: 'BEFORE_ON_PRIMARY_FAILOVER' },
      // A serializable read would wait for the locks of the isolated primary's pending writes.
      client: { isolation: 'repeatable-read' },
      safe: { client: { isolation: 'repeatable-read' } },
    },
  },
} satisfies Deployment;
