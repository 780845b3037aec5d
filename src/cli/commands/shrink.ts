// `ordeal shrink RUN`: a failing run, cut down to what matters.

import { defineCommand } from '../command.ts';
import { shrinkOptions } from '../options/shrink.ts';
import { runOperand } from './report.ts';

export const shrinkCommand = defineCommand({
  name: 'shrink',
  summary: 'reduce a failing run to a smaller reproduction',
  description:
    'Removes faults, keys, clients, operations and nodes, and shortens the rest. Keeps a ' +
    'smaller run only if it has a finding with the same id. For Docker and process runs, it ' +
    'starts with the faults around the violation, tries each candidate in several runs, and ' +
    'reduces only faults, scenario steps, time, clients and keys. Ctrl-C keeps the smallest run so far.',
  operands: [
    { ...runOperand, summary: 'a run or sweep directory, the end of a run name, or latest' },
  ],
  options: shrinkOptions,
  examples: [
    { line: 'shrink latest --jobs 2', what: 'shrink a simulated run' },
    { line: 'shrink latest --budget 10m', what: 'shrink a Docker or process run' },
    { line: 'shrink latest --id lost-write', what: 'choose one of several findings' },
  ],
  load: async () => (await import('../actions.ts')).shrinkAction,
});
