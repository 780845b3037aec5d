// `ordeal campaign FILE`: a matrix of runs, as a gate.

import { campaignOptions } from '../campaign/options.ts';
import { defineCommand } from '../command.ts';
import { withBudget } from '../options/budget.ts';

export const campaignCommand = defineCommand({
  name: 'campaign',
  summary: 'run a matrix of systems and settings from a file, with one exit code',
  description:
    'Runs every cell of a campaign file and exits with the worst result. After an ' +
    'interruption, --resume skips the cells that finished. A cell that did not run counts as ' +
    'unknown, never as a pass.',
  operands: [{ name: 'file', summary: 'the campaign file, YAML or JSON', required: true }],
  options: withBudget(campaignOptions, 'timeBudget'),
  mainOptions: [
    'dryRun',
    'resume',
    'budget',
    'jobs',
    'clusterJobs',
    'bail',
    'shard',
    'config',
    'known',
    'reporter',
    'out',
    'json',
  ],
  examples: [
    {
      line: 'campaign ordeal.campaign.yaml --dry-run',
      what: 'print the cells and the plan hash',
    },
    { line: 'campaign ordeal.campaign.yaml --jobs 2', what: 'run two simulations in parallel' },
    { line: 'campaign ordeal.campaign.yaml --resume', what: 'continue after an interruption' },
    {
      line: 'campaign ordeal.campaign.yaml --jobs 2 --corpus hunted',
      what: 'share a corpus between hunts and keep it',
    },
    {
      line: 'campaign ordeal.campaign.yaml --shard 2/8 --reporter terminal,blob=blob-2.json',
      what: 'run one of eight shards, for `ordeal merge`',
    },
    {
      line: 'campaign ordeal.campaign.yaml --reporter github,junit=junit.xml,html=report/index.html',
      what: 'use several reporters',
    },
  ],
  load: async () => (await import('../actions.ts')).campaignAction,
});
