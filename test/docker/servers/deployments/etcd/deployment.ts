// Three members of etcd with authentication.

import type { Deployment } from '../../support/deployment.ts';
import { etcd } from '../patroni/images.ts';

const system = { startWithin: '20s' };

export default {
  client: 'etcd',
  images: [etcd],
  unsafe: {
    'serializable-reads': { client: { reads: 'serializable' } },
    'no-fsync': {
      env: { NO_FSYNC: 'true' },
      steps: [
        { await: 'writes' },
        { inject: 'power', on: 'all' },
        { heal: 'all' },
        { await: 'recovery' },
      ],
    },
  },
  tls: { env: { SCHEME: 'https' } },
  mistakes: {
    'a wrong password': {
      client: { user: 'root', password: 'not-the-secret' },
      system,
      says: /refused the login/,
    },
    'a missing right': {
      client: { user: 'app', password: 'app-secret' },
      system,
      says: /may not run maintenance/,
    },
    'a cluster that never forms': {
      env: { MEMBERS: '' },
      system,
      says: /expected 3 members, but the largest cluster has 1/,
    },
  },
} satisfies Deployment;
