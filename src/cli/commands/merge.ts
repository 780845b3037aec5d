// `ordeal merge BLOBS…`: the shards of a campaign, as one result and one gate.

import { reportOptions } from '../campaign/options.ts';
import { defineCommand } from '../command.ts';

export const mergeCommand = defineCommand({
  name: 'merge',
  summary: 'merge the shards of a campaign into one result',
  description:
    'Merges the blobs of a sharded campaign into the result that a single machine would ' +
    'produce, and exits with its code. Cells missing from every blob count as unknown. Rejects ' +
    'blobs that are truncated, contradict each other or come from different plans.',
  operands: [
    {
      name: 'blob',
      summary: 'files written by --reporter blob, or logs that contain blobs',
      required: true,
      variadic: true,
    },
  ],
  options: reportOptions,
  examples: [
    { line: 'merge blobs/*.json', what: 'merge all shards' },
    {
      line: 'merge blobs/*.json --reporter terminal,junit=junit.xml,html=report/index.html',
      what: 'also write CI reports',
    },
  ],
  load: async () => (await import('../actions.ts')).mergeAction,
});
