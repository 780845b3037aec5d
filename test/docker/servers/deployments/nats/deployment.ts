// Three JetStream servers, whose names differ from those of their services.

import type { Deployment } from '../../support/deployment.ts';

const steps = [
  { await: 'writes' },
  { inject: 'power', on: 'all' },
  { await: 'time', failovers: 0.1 },
];
const system = { startWithin: '20s' };

export default {
  client: 'nats',
  images: [{ name: 'nats', unstable: { name: 'nats-server', path: 'usr/sbin/nats-server' } }],
  unsafe: {
    'sync-interval': { env: { SYNC_INTERVAL: '"2m"' }, steps },
    'memory-storage': { client: { storage: 'memory' }, steps },
  },
  tls: { env: { FLAGS: '--tls --tlscert /certs/server.crt --tlskey /certs/server.key' } },
  mistakes: {
    'a wrong password': { client: { password: 'mistaken' }, system, says: /refused the login/ },
    'a missing right': {
      client: { user: 'reader' },
      system,
      says: /lacks a permission.*Publish to "ordeal/,
    },
    'standalone servers': {
      env: { CONFIG: 'standalone' },
      system,
      says: /did not form.*no cluster configuration/,
    },
  },
} satisfies Deployment;
