// `ordeal list [WHAT] [NAME]`: what there is, from the registries.

import { run } from '../actions/list.ts';
import { catalogueNames } from '../catalogue-names.ts';
import { defineCommand, flagRow, valueRow } from '../command.ts';
import { anyText } from '../option-values.ts';

export const listCommand = defineCommand({
  name: 'list',
  summary: 'list systems, workloads, nemeses, planted bugs and more',
  operands: [
    {
      name: 'what',
      summary: catalogueNames.join(', '),
      required: false,
      choices: () => catalogueNames,
    },
    { name: 'name', summary: 'show only this entry, with its details', required: false },
  ],
  options: {
    config: valueRow<string | null>({
      placeholder: 'file',
      summary: 'include the systems in this config file instead of the nearest one',
      parse: anyText,
      initial: null,
    }),
    verbose: flagRow('show the details of every system'),
    json: flagRow('print the result as JSON'),
  },
  examples: [
    { line: 'list', what: 'all lists' },
    { line: 'list systems', what: 'one line per system' },
    { line: 'list systems raft-kv', what: 'its workloads, roles, triggers and options' },
    { line: 'list bugs', what: 'the planted bugs and how to find them' },
  ],
  load: async () => ({ run }),
});
