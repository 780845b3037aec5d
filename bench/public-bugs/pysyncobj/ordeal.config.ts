// Three nodes of PySyncObj, from Debian's package python3-pysyncobj. See bench/public-bugs/README.md.

import { command, defineConfig, defineSystem, httpClient } from 'ordeal';

const pysyncobj = defineSystem({
  name: 'pysyncobj',
  node: ({ id, nodes, host, data }) => ({
    run: command('/usr/bin/python3'),
    args: [
      './server.py',
      data('raft'),
      ...[id, ...nodes.filter((node) => node !== id)].map((node) => `${host(node)}:4321`),
    ],
    ports: { http: 8080, peers: 4321 },
  }),
  roles: ['leader', 'follower'],
  status: { http: '/status', role: '$.role' },
  progressCore: 'majority',
  client: httpClient({
    append: {
      append: { post: '/lists/{key}/{value}' },
      read: { get: '/lists/{key}', value: '$.value' },
    },
  }),
});

export default defineConfig({ systems: [pysyncobj] });
