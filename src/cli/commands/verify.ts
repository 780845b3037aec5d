// `ordeal verify FINDING`: repeats a finding on the current code.

import { defineCommand } from '../command.ts';
import { verifyOptions } from '../options/verify.ts';

export const verifyCommand = defineCommand({
  name: 'verify',
  summary: 'check that a finding is fixed, and save a regression test',
  description:
    'Repeats the plan of a finding on the current code and config, as often as its measured ' +
    'rate requires. The answer is "still there" (exit code 1), "gone" (0) or "could not tell" (2). ' +
    'Saves the plan in ordeal.regressions, whose tests sweeps and campaigns run first.',
  operands: [
    {
      name: 'source',
      summary: 'a failing run or sweep, `latest`, or the name or file of a regression test',
      required: true,
    },
  ],
  options: verifyOptions,
  mainOptions: [
    'id',
    'budget',
    'option',
    'image',
    'binary',
    'save',
    'known',
    'config',
    'out',
    'json',
  ],
  examples: [
    { line: 'verify latest', what: 'repeat the last failure after a fix' },
    { line: 'verify latest --id lost-write', what: 'choose one of several findings' },
    { line: 'verify latest --option fsync=on', what: 'try another setting' },
  ],
  load: async () => (await import('../actions.ts')).verifyAction,
});
