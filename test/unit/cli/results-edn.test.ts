// The layout of `results.edn`, which scripts for Maelstrom read with grep.

import { expect, it } from 'vitest';
import { resultsEdn } from '../../../src/cli/maelstrom/results-edn.ts';

it("has Maelstrom's keys, numeric quantiles in order, and the verdict on the last line", () => {
  const traffic = { sent: 47, received: 46, perOperation: 23.5 };
  const latencies = { 0: 0, 0.5: 380, 0.95: 450, 0.99: 470, 1: 490 };
  const results = {
    verdict: 'invalid',
    doubts: [],
    availability: 1,
    messages: { all: traffic, clients: traffic, servers: traffic },
    checkers: {
      convergence: { verdict: 'invalid', anomalies: [{ kind: 'not-converged' }] },
      'set-full': { verdict: 'valid', statistics: { 'stable-latencies': latencies } },
    },
  };
  const text = resultsEdn(results, []);
  expect(text).toContain(' :availability {:valid? true, :ok-fraction 1.0},\n');
  expect(text).toContain(`
       :servers {:send-count 47,
                 :recv-count 46,
                 :msg-count 47,
                 :msgs-per-op 23.5},
       :valid? true},
 :workload {:valid? false,
            :stable-latencies {0 0,
                               0.5 380,
                               0.95 450,
                               0.99 470,
                               1 490},
            :anomaly-types [:not-converged]},
 :valid? false}
`);
});
