// `ordeal doctor`: what this machine can do, what it cannot, and what to do about that.

import { defineCommand, flagRow, valueRow } from '../command.ts';
import { anyText } from '../option-values.ts';
import { systemNames } from '../registry.ts';
import { runOptions } from '../run/options.ts';

export const doctorCommand = defineCommand({
  name: 'doctor',
  summary: 'check what this machine supports and what to install',
  operands: [],
  options: {
    system: valueRow<string | null>({
      placeholder: 'name',
      summary: 'show which faults this system supports here, and why others are unavailable',
      parse: anyText,
      initial: null,
      choices: systemNames,
    }),
    config: runOptions.config,
    json: flagRow('print the result as JSON'),
  },
  examples: [
    { line: 'doctor', what: 'check the machine and suggest fixes' },
    { line: 'doctor --system etcd', what: 'show the faults available for etcd' },
  ],
  load: async () => (await import('../actions.ts')).doctorAction,
});
