// `ordeal init`: a config file for what is in this folder.

import { defineCommand, flagRow, valueRow } from '../command.ts';
import { names } from '../option-values.ts';

export const initCommand = defineCommand({
  name: 'init',
  summary: 'create a config file for the project in this directory',
  description:
    'Detects a Compose file, a Dockerfile, a Node.js project or an executable, and writes a ' +
    'config file that starts it. Adds a client if it recognises the database, and prints the ' +
    'commands to run next.',
  operands: [],
  options: {
    yes: flagRow('accept the defaults instead of prompting'),
    force: flagRow('overwrite an existing config file'),
    without: valueRow<readonly string[]>({
      placeholder: 'a,b',
      summary: 'Compose services to exclude',
      parse: names,
      initial: [],
    }),
  },
  examples: [{ line: 'init', what: 'run it next to your Compose file' }],
  load: async () => (await import('../actions.ts')).initAction,
});
