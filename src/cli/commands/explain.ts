// `ordeal explain RUN`: what broke, when and why, in the terminal.

import { defineCommand } from '../command.ts';
import { explainOptions } from '../options/explain.ts';
import { runOperand } from './report.ts';

export const explainCommand = defineCommand({
  name: 'explain',
  summary: 'explain what failed in a stored run, when and why',
  description:
    'Explains a failure: the violated guarantee, the operations involved, why they have no ' +
    'valid order, and the faults active at the time. For a simulated run, it also finds when ' +
    'the failure became inevitable and which fault or message caused it. That analysis ' +
    'simulates counterfactual runs, takes up to a minute and is cached; Ctrl-C skips it. Exits ' +
    'with the exit code of the run.',
  operands: [runOperand],
  options: explainOptions,
  examples: [{ line: 'explain latest', what: 'the most recent run' }],
  load: async () => (await import('../actions.ts')).explainAction,
});
