// `ordeal clean`: removes what a killed harness left.

import { defineCommand, flagRow } from '../command.ts';

export const cleanCommand = defineCommand({
  name: 'clean',
  summary: 'remove containers and other resources left by killed runs',
  description:
    'Removes the containers, networks, volumes, Kubernetes namespaces and node processes of runs whose Ordeal process has exited. Stored runs are kept. Also lists the pending heal commands of attached clusters, without running them.',
  operands: [],
  options: {
    all: flagRow('also remove the resources of active runs'),
    images: flagRow("also remove Ordeal's images; the next run rebuilds them"),
    json: flagRow('print the result as JSON'),
  },
  examples: [
    { line: 'clean', what: 'clean up after a killed run' },
    { line: 'clean --all --images', what: "remove all of Ordeal's Docker resources" },
  ],
  load: async () => (await import('../actions.ts')).cleanAction,
});
