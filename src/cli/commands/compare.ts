// `ordeal compare A B`: two stored runs side by side.

import { defineCommand, flagRow } from '../command.ts';
import { outRow } from '../options/common.ts';

export const compareCommand = defineCommand({
  name: 'compare',
  summary: 'compare the settings, verdicts and performance of two runs',
  description:
    'Compares the settings, verdicts, latency and availability of two stored runs. Exits 0 if ' +
    'both have the same verdict and failure signature, and 1 otherwise.',
  operands: [
    { name: 'a', summary: "a run's directory, the end of its name, or latest", required: true },
    { name: 'b', summary: 'the run to compare it with', required: true },
  ],
  options: {
    out: outRow,
    json: flagRow('print the result as JSON'),
  },
  examples: [
    {
      line: 'compare 20260102T030405.678Z-7 latest',
      what: 'an earlier run and the most recent one',
    },
    { line: 'compare runs/raft-kv/a runs/raft-kv/b --json', what: 'machine-readable output' },
  ],
  load: async () => (await import('../actions.ts')).compareAction,
});
