// `ordeal submit swarm FILE`: a campaign on all nodes of a Docker Swarm.

import { defineCommand } from '../command.ts';
import { submitOptions, submitTargets } from '../options/submit.ts';

export const submitCommand = defineCommand({
  name: 'submit',
  summary: 'run a campaign across a Docker Swarm',
  description:
    'Runs each shard of a campaign as a task of a replicated job, merges the results and exits ' +
    'with the worst one. Each task uses the Docker engine of its Swarm node; the nodes under ' +
    'test have no access to it. Lost shards count as unknown.',
  operands: [
    { name: 'where', summary: 'swarm', required: true, choices: () => submitTargets },
    { name: 'file', summary: 'the campaign file', required: true },
  ],
  options: submitOptions,
  examples: [
    {
      line: 'submit swarm ordeal.campaign.yaml --shards 8',
      what: 'the swarm already has the images',
    },
    {
      line: 'submit swarm ordeal.campaign.yaml --shards 8 --engines unix:///run/node-2.sock,tcp://10.0.0.3:2375',
      what: 'first load the images into two more engines',
    },
    {
      line: 'submit swarm hunts.yaml --shards 8 --corpus /srv/hunted',
      what: 'share a corpus through a directory on all nodes',
    },
  ],
  load: async () => (await import('../actions.ts')).submitAction,
});
