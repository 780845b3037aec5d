// The facts of etcd. This module loads no driver.

import type { ServerFacts } from 'ordeal';
import { services } from './services.ts';

export const facts: ServerFacts = {
  name: 'etcd',
  title: 'etcd',
  ports: { client: 2379 },
  peers: [2380],
  services,
  client: {
    workloads: ['register', 'list-append', 'lock', 'lease', 'fenced-register', 'watch', 'set'],
    packages: [],
    // A compaction affects all of a user's keys.
    options: { hashes: 'off', compaction: 'off' },
    otherOptions: { 'txn-reads': 'retained' },
    roles: ['leader', 'follower'],
    failsOver: true,
    tlsPort: 'client',
    settings: {
      reads: {
        summary: 'how reads are served',
        default: 'linearizable',
        choices: ['linearizable', 'serializable'],
      },
      locks: {
        summary: 'whether writes under a lock are fenced',
        default: 'fenced',
        choices: ['fenced', 'trusted'],
      },
      watches: {
        summary: 'whether clients watch through a cache',
        default: 'direct',
        choices: ['direct', 'cached'],
      },
      compaction: {
        summary: 'whether the revisions workload compacts the history of all keys',
        default: 'off',
        choices: ['on', 'off'],
      },
    },
    checkSettings: ({ user, password }) =>
      (user === undefined) === (password === undefined)
        ? null
        : { message: 'the etcd client needs both user and password', hint: 'set both, or neither' },
  },
};
