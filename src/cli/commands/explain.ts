// `ordeal explain RUN`: what broke, when and why, in the terminal.

import { defineCommand } from '../command.ts';
import { explainOptions } from '../options/explain.ts';
import { runOperand } from './report.ts';

export const explainCommand = defineCommand({
  name: 'explain',
  summary: 'explain what failed in a stored run, when and why',
  description:
    'Explains a failure: its diagnosis, the operations involved, the faults, role changes and rare ' +
    'log lines around each, and why they have no valid order. For a simulated run, it also finds when ' +
    'the failure became inevitable and which fault or message caused it. That analysis ' +
    'simulates counterfactual runs, takes up to a minute and is cached; Ctrl-C skips it. Exits ' +
    'with the exit code of the run.',
  operands: [runOperand],
  options: explainOptions,
  examples: [{ line: 'explain latest', what: 'the most recent run' }],
  load: async () => (await import('../actions.ts')).explainAction,
});
