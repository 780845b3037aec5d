// `ordeal report RUN`: makes the report of a stored run again.

import { defineCommand } from '../command.ts';
import { outRow } from '../run/options.ts';

export const runOperand = {
  name: 'run',
  summary: "a run's directory, the end of its name, or latest",
  required: true,
  choices: () => ['latest'],
};

export const reportCommand = defineCommand({
  name: 'report',
  summary: 'regenerate report.html for a stored run',
  operands: [runOperand],
  options: { out: outRow },
  examples: [
    { line: 'report latest', what: 'the most recent run' },
    { line: 'report runs/raft-kv/20260102T030405.678Z-7', what: 'a run, by directory' },
  ],
  load: async () => (await import('../actions.ts')).reportAction,
});
