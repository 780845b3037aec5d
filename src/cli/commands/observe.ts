// `ordeal observe SYSTEM`: which alerts tell of which faults.

import { defineCommand } from '../command.ts';
import { observeOptions } from '../options/observe.ts';
import { systemNames } from '../registry.ts';

export const observeCommand = defineCommand({
  name: 'observe',
  summary: 'measure which alerts detect which faults, and how quickly',
  description:
    'Runs the system once without faults and once per fault kind, injected at regular ' +
    'intervals, and evaluates its alert rules against the node metrics. Reports which alerts ' +
    'detected each fault and how quickly, which fired without a fault, and which faults no ' +
    'alert can detect.',
  operands: [
    { name: 'system', summary: 'the system to test', required: true, choices: systemNames },
  ],
  options: observeOptions,
  examples: [
    { line: 'observe raft-kv', what: "test the system's alerts in simulation" },
    {
      line: "observe raft-kv --rules 'rate(commit) < 1 for 3s'",
      what: 'test a custom alert rule',
    },
    { line: 'observe raft-kv --nemesis kill,pause --runtime docker', what: 'run in containers' },
  ],
  load: async () => (await import('../actions.ts')).observeAction,
});
