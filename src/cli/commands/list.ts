// `ordeal list [WHAT]`: what there is, from the registries.

import { run } from '../actions/list.ts';
import { catalogueNames } from '../catalogue-names.ts';
import { defineCommand, flagRow, valueRow } from '../command.ts';
import { anyText } from '../option-values.ts';

export const listCommand = defineCommand({
  name: 'list',
  summary: 'list systems, workloads, nemeses, planted bugs, findings, checkers and invariants',
  operands: [
    {
      name: 'what',
      summary: catalogueNames.join(', '),
      required: false,
      choices: () => catalogueNames,
    },
  ],
  options: {
    config: valueRow<string | null>({
      placeholder: 'file',
      summary: 'your own systems too, as this file defines them',
      parse: anyText,
      initial: null,
    }),
    json: flagRow('print the result as one JSON document'),
  },
  examples: [
    { line: 'list', what: 'everything' },
    { line: 'list bugs', what: 'the planted bugs, and what finds them' },
  ],
  load: async () => ({ run }),
});
