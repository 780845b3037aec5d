// In each topology, `sweep --level scenarios` passes a correct store and fails a broken one.

import { expect, it } from 'vitest';
import { NONLINEARIZABLE, type Store, sweepScenarios, TOPOLOGIES, withFlaw } from './topologies.ts';

it.each<[Store, string]>([
  ['no-status --option redirects=1', ''],
  // Six nodes are too expensive to simulate in every scenario.
  ['sharded', '--only leader-isolated --only stale-node-returns --only majority-loses-power'],
  ['leaderless', ''],
])('%s is valid', async (store, flags) => {
  const results = await sweepScenarios(`${store} ${flags} --rate 10`);
  expect(results).toMatchObject({
    verdict: 'valid',
    reasons: [],
    violations: [],
    resume: { cluster: { topology: TOPOLOGIES[store] } },
  });
  expect(results.counts.passed).toBeGreaterThan(0);
});

it.each<[Store, string, RegExp]>([
  ['no-status --option refuses=1', 'split-brain', /^list-append\//],
  ['sharded', 'split-brain', /^list-append\//],
  ['leaderless', 'sloppy-quorum', NONLINEARIZABLE],
])('%s is invalid with %s', async (store, flaw, signature) => {
  const results = await sweepScenarios(`${withFlaw(store, flaw)} --rate 20 --bail`);
  expect(results.verdict, results.reasons.join()).toBe('invalid');
  expect(results.violations[0].signature).toMatch(signature);
});
