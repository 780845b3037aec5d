// `ordeal submit swarm|kubernetes FILE`: a campaign on the nodes of a cluster.

import { defineCommand } from '../command.ts';
import { withBudget } from '../options/budget.ts';
import { submitOptions, submitTargets } from '../options/submit.ts';

export const submitCommand = defineCommand({
  name: 'submit',
  summary: 'run a campaign on Kubernetes or a Docker Swarm',
  description:
    'Runs the shards of a campaign as a job, brings back the failing runs, merges the results and ' +
    'removes the job. Lost shards count as unknown. Kubernetes is reached through your kubectl. ' +
    'A Swarm task uses the Docker engine of its node; the nodes under test have no access to it.',
  operands: [
    { name: 'where', summary: 'swarm or kubernetes', required: true, choices: () => submitTargets },
    { name: 'file', summary: 'the campaign file', required: true },
  ],
  options: withBudget(submitOptions, 'deadline'),
  mainOptions: [
    'shards',
    'budget',
    'image',
    'namespace',
    'context',
    'secret',
    'engines',
    'config',
    'known',
    'reporter',
    'out',
    'json',
  ],
  examples: [
    {
      line: 'submit kubernetes ordeal.campaign.yaml --shards 8 --namespace tests --image registry.example.org/ordeal:1',
      what: "an Indexed Job in kubectl's current context",
    },
    {
      line: 'submit kubernetes ordeal.campaign.yaml --image shop-tests:1 --secret shop',
      what: 'your own systems, with variables from a Secret',
    },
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
