// `ordeal images`: builds the images of databases before a run needs them, or that of the agent in pods.

import { AGENT_IMAGE } from '../../base/agent-image.ts';
import { defineCommand, flagRow } from '../command.ts';
import { configRow } from '../options/common.ts';
import { systemNames } from '../registry.ts';

export const imagesCommand = defineCommand({
  name: 'images',
  summary: "build database images in advance, or the agent's image",
  description:
    '`build` finds, pulls or builds the images of the named systems, so that the first run does not ' +
    'have to wait for them. `agent` builds the image that Ordeal adds to Kubernetes pods. `ordeal clean --images` removes the images that Ordeal built.',
  operands: [
    {
      name: 'action',
      summary: 'build or agent',
      required: true,
      choices: () => ['build', 'agent'],
    },
    {
      ...{
        name: 'system',
        summary: 'for build: the systems whose images to build',
        required: false,
      },
      ...{ variadic: true, choices: systemNames },
    },
  ],
  options: { config: configRow, json: flagRow('print the result as JSON') },
  examples: [
    { line: 'images build etcd redis', what: 'build the images for etcd and Redis' },
    { line: 'images agent', what: `build ${AGENT_IMAGE}, and print how to load it` },
  ],
  load: async () => (await import('../actions.ts')).imagesAction,
});
