// `ordeal report RUN`: makes the report of a stored run again.

import { defineCommand, flagRow, valueRow } from '../command.ts';
import { timeInRun } from '../option-values.ts';
import { outRow } from '../options/common.ts';

export const runOperand = {
  name: 'run',
  summary: "a run's directory, the end of its name, or latest",
  required: true,
  choices: () => ['latest'],
};

export const reportCommand = defineCommand({
  name: 'report',
  summary: 'regenerate report.html for a stored run or sweep',
  operands: [runOperand],
  options: {
    at: valueRow<number | null>({
      placeholder: 'time',
      summary: 'show only the time around this one in detail, such as 90m or 5400s',
      parse: timeInRun,
      initial: null,
      shown: 'in a long run, the violation or the end',
    }),
    full: flagRow('show all of a long run in detail'),
    out: outRow,
  },
  examples: [
    { line: 'report latest', what: 'the most recent run' },
    { line: 'report runs/raft-kv/20260102T030405.678Z-7', what: 'a run, by directory' },
  ],
  load: async () => (await import('../actions.ts')).reportAction,
});
