// Four MinIO nodes behind nginx.

import type { Deployment } from '../../support/deployment.ts';

const outage = [
  { await: 'writes' },
  { inject: 'power', on: 'all' },
  { await: 'time', failovers: 0.01 },
  { heal: 'all' },
  { await: 'recovery' },
];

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
      // A later write commits the previous one, so the loss needs a moment without any.
      steps: [...outage, ...outage, ...outage],
      flags: '--rate 3',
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
