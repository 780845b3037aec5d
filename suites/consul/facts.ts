// The facts of Consul. Ordeal has no driver for it.

import type { ServerFacts } from 'ordeal';

export const facts: ServerFacts = {
  name: 'consul',
  title: 'Consul',
  ports: { consul: 8500 },
  peers: [8300, 8301],
  services: {
    images: /^consul$/,
    coordinates: true,
    describe: (service) => ({
      isClustered: 'always',
      dataDirectories: [service.flag('-data-dir') ?? '/consul/data'],
    }),
    group: (members) => ({
      voters: members.filter(({ settings }) =>
        /\bagent\b.* -server(?!=false)\b|\bserver"? *[:=] *true/.test(settings),
      ),
    }),
    defaults: { images: ['consul'], portNames: { consul: 8500 } },
  },
};
