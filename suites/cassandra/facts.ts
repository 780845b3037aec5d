// The facts of Cassandra and ScyllaDB. Ordeal has no driver for them.

import type { ServerFacts } from 'ordeal';

export const facts: ServerFacts = {
  name: 'cassandra',
  title: 'Cassandra and ScyllaDB',
  ports: { cql: 9042 },
  peers: [7000],
  services: {
    images: /^(cassandra|scylla)$/,
    programs: /^(cassandra|scylla)$/,
    tools: /^(cqlsh|nodetool|cassandra-(stress|reaper|web))$/,
    describe: ({ image, publisher }) => ({
      dataDirectories: [
        publisher.startsWith('bitnami')
          ? '/bitnami'
          : `/var/lib/${image.includes('scylla') ? 'scylla' : 'cassandra'}`,
      ],
    }),
    group: () => ({ topology: 'leaderless' }),
    defaults: { images: ['cassandra', 'scylla'], portNames: { cql: 9042 } },
  },
};
