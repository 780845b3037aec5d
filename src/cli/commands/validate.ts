// `ordeal validate SYSTEM`: whether a definition does what it says, before anybody relies on it.

import { defineCommand } from '../command.ts';
import { validateOptions } from '../options/validate.ts';
import { systemNames } from '../registry.ts';

export const validateCommand = defineCommand({
  name: 'validate',
  summary: "smoke-test a system's config: startup, client and faults",
  description:
    'Starts the nodes, sends every client operation, and injects each available fault for one ' +
    'second. Reports what works, what is unavailable here and why, and likely mistakes: errors ' +
    'wrongly classified as definite, late responses, nodes that share data, and a leader that ' +
    'is never reported. It also fails if this short run finds a violation, but use `ordeal run` ' +
    'to test the system.',
  operands: [
    {
      name: 'system',
      summary: 'the system to validate (default: the system in your config, if there is only one)',
      required: false,
      choices: systemNames,
    },
  ],
  options: validateOptions,
  examples: [
    { line: 'validate my-store', what: 'a system in ordeal.config.ts or ordeal.yaml' },
    { line: 'validate ./docker-compose.yml', what: 'the services of a Compose file' },
    {
      line: 'validate my-store --workload lock',
      what: 'the client operations of another workload',
    },
  ],
  load: async () => (await import('../actions.ts')).validateAction,
});
