// The facts of Redis. This module loads no driver.

import type { ServerFacts } from 'ordeal';
import { services } from './services.ts';

export const facts: ServerFacts = {
  name: 'redis',
  title: 'Redis',
  ports: { redis: 6379, sentinel: 26_379 },
  services,
  client: {
    // Not `lock`, because Redlock needs independent servers.
    workloads: ['set', 'register'],
    packages: ['ioredis'],
    options: { primary: 'asked' },
    otherOptions: { locks: 'timed', replication: 'on' },
    roles: ['primary', 'replica', 'sentinel'],
    tellsTime: true,
    tlsPort: 'redis',
    // The client uses the primary that answers first, which need not be its home.
    unrelatedPrimaries: 'only-first',
    settings: {
      database: { summary: 'the number of the database', isCount: true },
      reads: {
        summary: 'which nodes serve register reads',
        default: 'primary',
        choices: ['primary', 'replica'],
      },
      wait: {
        summary: 'the number of replicas that must confirm a write',
        default: 0,
        isCount: true,
      },
      sentinelUser: { summary: 'the user of sentinels that refuse the login of the servers' },
      sentinelPassword: { summary: 'the password of these sentinels', isSecret: true },
    },
    isLoginOptional: ({ addresses, home, options }) =>
      Object.keys(addresses[home] ?? {})[0] === 'sentinel' &&
      options['sentinelPassword'] === undefined,
  },
};
