// `ordeal open RUN`: shows the report of a stored run in the browser.

import { defineCommand } from '../command.ts';
import { outRow } from '../options/common.ts';
import { runOperand } from './report.ts';

export const openCommand = defineCommand({
  name: 'open',
  summary: 'open the HTML report of a run or sweep in the browser',
  operands: [runOperand],
  options: { out: outRow },
  examples: [{ line: 'open latest', what: 'the most recent run' }],
  load: async () => (await import('../actions.ts')).openAction,
});
