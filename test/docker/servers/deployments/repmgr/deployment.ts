// Three servers of PostgreSQL under repmgr. Clients find the primary themselves.

import type { Deployment } from '../../support/deployment.ts';
import { repmgr } from '../patroni/images.ts';

const system = { startWithin: '40s' };

export default {
  client: 'postgresql',
  images: [repmgr],
  unsafe: {
    'synchronous-commit': { env: { COMMIT: 'local' } },
    isolation: {
      client: { isolation: 'read-committed' },
      steps: [
        { inject: 'isolate', on: 'follower' },
        { await: 'time', failovers: 2 },
      ],
      params: { failoverMs: 4_000 },
      flags: '--workload list-append --keys 2 --rate 150',
    },
  },
  tls: { env: { TLS: 'yes' } },
  mistakes: {
    'a wrong password': {
      client: { password: 'not-the-secret' },
      system,
      says: /refused the login/,
    },
    'a missing right': {
      client: { user: 'ledger', password: 'user-secret', database: 'postgres' },
      system,
      says: /may not create tables/,
    },
    'a cluster that never forms': {
      env: { PRIMARY: '', PARTNERS: '' },
      system,
      says: /expected 2 streaming standbys, but ledger-1 is a primary, ledger-2 is a primary/,
    },
  },
} satisfies Deployment;
