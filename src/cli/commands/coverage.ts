// `ordeal coverage [RUNS…]`: what was tried, and what never was.

import { defineCommand, flagRow, valueRow } from '../command.ts';
import { anyText } from '../option-values.ts';
import { outRow } from '../options/common.ts';

export const coverageCommand = defineCommand({
  name: 'coverage',
  summary: 'show which faults, states and source lines the stored runs covered',
  description:
    'Counts the injected faults and their overlap with operations, by fault kind, number and ' +
    'role of the targets, cluster health and workload. Also lists which triggers (moments) and ' +
    'invariants were reached, and estimates the chance that more runs add coverage. For runs ' +
    'with --code-coverage, it lists the source lines that no run reached.',
  operands: [
    {
      name: 'runs',
      summary: 'directories of runs, campaigns or searches, or their parents (default: all)',
      required: false,
      variadic: true,
    },
  ],
  options: {
    out: outRow,
    lcov: valueRow<string | null>({
      placeholder: 'file',
      summary: 'write the code coverage as an lcov tracefile',
      parse: anyText,
      initial: null,
    }),
    json: flagRow('print the result as JSON'),
  },
  examples: [
    { line: 'coverage', what: 'all stored runs' },
    { line: 'coverage latest', what: 'the most recent run' },
    { line: 'coverage runs/campaigns runs/searches', what: 'all campaigns and hunts' },
  ],
  load: async () => (await import('../actions.ts')).coverageAction,
});
