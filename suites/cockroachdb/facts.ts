// The facts of CockroachDB. Ordeal has no driver for it.

import type { ServerFacts } from 'ordeal';

export const facts: ServerFacts = {
  name: 'cockroachdb',
  title: 'CockroachDB',
  ports: { sql: 26_257 },
  services: {
    images: /^cockroach$/,
    programs: /^cockroach$/,
    tools: /^cockroachdb-remote-client$/,
    describe: ({ script }) => ({
      // The server and its tools are one program.
      kind:
        /\b(init|sql|cert|workload) /.test(script) && !/\bstart\b/.test(script)
          ? 'tool'
          : undefined,
      isClustered: script.includes('--join'),
      dataDirectories: script.includes('--store') ? [] : ['/cockroach/cockroach-data'],
    }),
    // Each range has its own leader, and every node serves all keys.
    group: () => ({ name: 'cockroach', topology: 'leaderless' }),
    defaults: { images: ['cockroach', 'cockroachdb'], portNames: { sql: 26_257 } },
  },
};
