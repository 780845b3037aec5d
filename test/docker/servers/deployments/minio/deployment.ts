// Four MinIO nodes behind nginx.

import { scenarioNamed } from '../../../../../nemeses/scenario/catalog.ts';
import type { Deployment } from '../../support/deployment.ts';

export default {
  client: 's3',
  images: [
    { name: 'minio', conda: { packages: ['minio-server'], paths: ['bin/minio'] } },
    { name: 'nginx', debian: ['nginx'] },
  ],
  failover: {
    steps: [{ inject: 'isolate', on: 'minority' }, { await: 'writes' }],
    flags: '--rate 10',
  },
  unsafe: {
    'minio-osync': {
      env: { OSYNC: 'off' },
      steps: scenarioNamed('all-lose-power').steps,
    },
  },
  tls: { env: { SCHEME: 'https' } },
  mistakes: {
    'a wrong password': {
      client: { password: 'not-the-secret' },
      system: { startWithin: '30s' },
      says: /refused the login: HTTP 403 SignatureDoesNotMatch/,
    },
    'standalone servers': {
      env: { HOSTS: '' },
      system: { startWithin: '30s' },
      says: /the cluster did not form: (only some nodes have the bucket|\w+ lacks an object)/,
    },
  },
} satisfies Deployment;
