// `ordeal validate SYSTEM`: whether a definition does what it says, before anybody relies on it.

import { defineCommand } from '../command.ts';
import { validateOptions } from '../options/validate.ts';
import { systemNames } from '../registry.ts';

export const validateCommand = defineCommand({
  name: 'validate',
  summary: 'try out the definition of a system: its start, its client, each fault once',
  description:
    'Starts the nodes, asks the client for every operation, carries out each possible fault once for a second, and ' +
    'says what works, what cannot be done here and why, and what looks wrong: errors that were told as definite and ' +
    'were none, answers that came too late, nodes that share their data, a leader that nobody names. It judges the ' +
    'definition, not the system: for that there is ordeal run.',
  operands: [
    {
      name: 'system',
      summary: 'what is tried out (default: the only one of your own)',
      required: false,
      choices: systemNames,
    },
  ],
  options: validateOptions,
  examples: [
    { line: 'validate my-store', what: 'a system of ordeal.config.ts or ordeal.yaml' },
    { line: 'validate ./docker-compose.yml', what: 'the services of a Compose file' },
    { line: 'validate my-store --workload lock', what: 'another part of its client' },
  ],
  load: async () => (await import('../actions.ts')).validateAction,
});
