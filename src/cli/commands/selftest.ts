// `ordeal selftest [SYSTEM]`: would the harness catch what it is there to catch?

import { defineCommand } from '../command.ts';
import { selftestOptions } from '../options/selftest.ts';
import { systemNames } from '../registry.ts';

export const selftestCommand = defineCommand({
  name: 'selftest',
  summary: 'verify that Ordeal finds planted bugs, without false positives',
  description:
    'Simulates each planted bug with its declared workload and nemeses, and with other fault ' +
    'profiles. Runs the correct system under the same faults, and checks that it recovers once ' +
    'only some nodes are healthy. Exits 1 if a bug is not found within its declared number ' +
    'of seeds, or on a false positive.',
  operands: [
    {
      name: 'system',
      summary: 'the system to test (default: all)',
      required: false,
      choices: systemNames,
    },
  ],
  options: selftestOptions,
  examples: [
    { line: 'selftest --quick --jobs 2', what: 'find each planted bug once' },
    { line: 'selftest --jobs 2', what: 'measure detection rates for all bundled systems' },
    { line: 'selftest raft-kv --profiles none', what: "use only each bug's declared faults" },
    { line: 'selftest raft-kv --jobs 2 --seeds 100', what: 'measure one system over 100 seeds' },
  ],
  load: async () => (await import('../actions.ts')).selftestAction,
});
