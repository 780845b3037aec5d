// `ordeal hunt SYSTEM`: look for what nobody has thought of, for as long as there is time.

import { defineCommand } from '../command.ts';
import { withBudget } from '../options/budget.ts';
import { huntOptions } from '../options/hunt.ts';
import { systemNames } from '../registry.ts';

export const huntCommand = defineCommand({
  name: 'hunt',
  summary: 'search for bugs with randomised simulation',
  description:
    'Runs simulations until the time limit. Each run samples its workload, load, settings, ' +
    'simulation profile and faults. Failures are grouped by signature, and ' +
    'three runs of each group are kept.',
  operands: [
    { name: 'system', summary: 'the system to test', required: true, choices: systemNames },
  ],
  options: withBudget(huntOptions, 'time'),
  mainOptions: [
    'budget',
    'corpus',
    'jobs',
    'bail',
    'workload',
    'nemesis',
    'seed',
    'option',
    'config',
    'known',
    'out',
    'json',
  ],
  examples: [
    { line: 'hunt raft-kv --budget 10m --jobs 2', what: 'search for ten minutes in two threads' },
    {
      line: 'hunt raft-kv --corpus hunted',
      what: 'resume from a saved corpus',
    },
    {
      line: 'hunt lock-server --workload lease --bail',
      what: 'search one workload until a run fails',
    },
  ],
  load: async () => (await import('../actions.ts')).huntAction,
});
