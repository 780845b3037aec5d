// `ordeal shrink RUN`: a failing run, cut down to what matters.

import { defineCommand } from '../command.ts';
import { shrinkOptions } from '../options/shrink.ts';
import { runOperand } from './report.ts';

export const shrinkCommand = defineCommand({
  name: 'shrink',
  summary: 'reduce a failing run to a smaller reproduction',
  description:
    'Removes faults, keys, clients, operations and nodes, and shortens the rest. Keeps a ' +
    'smaller run only if the same checker reports the same kind of anomaly. Docker and process ' +
    'runs are not deterministic, so each candidate is tried several times, and only faults, ' +
    'duration, clients and keys are reduced. Ctrl-C keeps the smallest run so far.',
  operands: [runOperand],
  options: shrinkOptions,
  examples: [
    { line: 'shrink latest --jobs 2', what: 'shrink a simulated run' },
    { line: 'shrink latest --budget 10m', what: 'shrink a Docker or process run' },
  ],
  load: async () => (await import('../actions.ts')).shrinkAction,
});
