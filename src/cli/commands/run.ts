// `ordeal run SYSTEM`: one test, from start to verdict.

import { defineCommand, flagRow } from '../command.ts';
import { gateOptions } from '../gate/options.ts';
import { systemNames } from '../registry.ts';
import { helpGroups, withCommonFirst } from '../run/help-groups.ts';
import { runOptions } from '../run/options.ts';

const dryRun = flagRow(
  'attach, kubernetes: list the targets and commands, and change nothing',
  helpGroups.CLUSTER,
);

const common = [
  'timeLimit',
  'nemesis',
  'seed',
  'workload',
  'rate',
  'nodes',
  'runtime',
  'config',
  'json',
] as const;

export const runCommand = defineCommand({
  name: 'run',
  summary: 'start a system, inject faults and check its guarantees',
  operands: [
    {
      name: 'system',
      summary: 'the system to test (default: the system in your config, if there is only one)',
      required: false,
      choices: systemNames,
    },
  ],
  options: withCommonFirst({ ...runOptions, ...gateOptions, dryRun }, common),
  mainOptions: [...common, 'plan', 'option', 'out'],
  examples: [
    { line: 'run raft-kv', what: 'run with the defaults' },
    {
      line: 'run raft-kv --runtime sim --bug stale-read --seed 1',
      what: 'enable a planted bug; exits 1',
    },
    {
      line: 'run raft-kv --runtime docker --nemesis partition,clock --time-limit 30s --seed 7',
      what: 'use containers, two fault kinds and a fixed seed',
    },
    {
      line: 'run raft-kv --runtime sim --seeds 1000 --jobs 2',
      what: 'simulate 1,000 seeds',
    },
    {
      line: 'run raft-kv --plan runs/latest/plan.json',
      what: 'reuse the faults of an earlier run',
    },
  ],
  load: async () => (await import('../actions.ts')).runAction,
});
