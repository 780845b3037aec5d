// `ordeal init`: a config file for what is in this folder.

import { defineCommand, flagRow, valueRow } from '../command.ts';
import { names } from '../option-values.ts';

export const initCommand = defineCommand({
  name: 'init',
  summary: 'write a config file for what is in this folder',
  description:
    'Looks for a Compose file, a Dockerfile, a project of Node.js or a program, and writes how its nodes are started, ' +
    'with a client where it knows the database. Then it says what to type next.',
  operands: [],
  options: {
    yes: flagRow('ask nothing, and take what is usual where something cannot be seen'),
    force: flagRow('write over a config file that is there already'),
    without: valueRow<readonly string[]>({
      placeholder: 'a,b',
      summary: 'Compose services to leave out of the test',
      parse: names,
      initial: [],
    }),
  },
  examples: [{ line: 'init', what: 'in the folder of your Compose file' }],
  load: async () => (await import('../actions.ts')).initAction,
});
