// Redis with Sentinel.

import type { Deployment } from '../../support/deployment.ts';

const TLS = `--port 0 --tls-replication yes --tls-auth-clients no --tls-ca-cert-file /certs/ca.crt \
--tls-cert-file /certs/server.crt --tls-key-file /certs/server.key`;
const system = { startWithin: '20s' };
const writes = { await: 'writes' };
const instant = { await: 'time', failovers: 0 };

export default {
  client: 'redis',
  images: [{ name: 'redis', debian: ['redis-server', 'util-linux'] }],
  unsafe: {
    'unconfirmed-writes': { client: { wait: 0 } },
    'unsynced-writes': {
      env: { APPENDFSYNC: 'no' },
      steps: [writes, { inject: 'power', on: 'all' }, instant],
    },
    // Only the replica that has missed writes is left to promote.
    'stale-promotion': {
      steps: [
        { inject: 'kill', on: 'minority' },
        writes,
        { inject: 'kill', on: 'leader' },
        { inject: 'kill', on: 'others' },
        { heal: 'minority' },
        { await: 'time', failovers: 3 },
      ],
      params: { failoverMs: 10_000 },
    },
  },
  tls: {
    env: { SERVER_FLAGS: `${TLS} --tls-port 6379`, SENTINEL_FLAGS: `${TLS} --tls-port 26379` },
  },
  mistakes: {
    'a wrong password': { client: { password: 'wrong-Pw' }, system, says: /refused the login/ },
    'a missing right': {
      env: { SERVER_FLAGS: '--user shop on nopass "~shop:*" +@all' },
      client: { user: 'shop' },
      system,
      says: /the user lacks a right: NOPERM/,
    },
    'servers that do not replicate': {
      env: { REPLICA_ROLE: 'loglevel notice' },
      system,
      says: /the cluster did not form: watch-a knows no replica/,
    },
  },
} satisfies Deployment;
