// In each topology, a default run finds the textbook failures. The rehearsal triggers all of them,
// so the result does not depend on the random faults of a seed.

import { expect, it } from 'vitest';
import { nightlyRows } from '../support/tiers.ts';
import { LOST_WRITE, STALE_READ } from './matrix.ts';
import { expectViolation } from './run-project.ts';
import { NONLINEARIZABLE, type Store, simulate, TOPOLOGIES, withFlaw } from './topologies.ts';

type Cell = readonly [store: Store, flaw: string, violation: RegExp];

it.each<Cell>([
  ['no-status --option redirects=1', 'split-brain', LOST_WRITE],
  ['sharded', 'split-brain', LOST_WRITE],
  ['leaderless', 'sloppy-quorum', NONLINEARIZABLE],
  ...nightlyRows<Cell>(
    ['no-status --option refuses=1', 'deposed-leader-reads', STALE_READ],
    ['no-status', 'deposed-leader-reads', STALE_READ],
    ['sharded', 'volatile-log', LOST_WRITE],
    ['sharded-no-status --option redirects=1', 'early-acknowledgement', LOST_WRITE],
    ['leaderless', 'small-read-quorum', NONLINEARIZABLE],
    ['leaderless', 'small-write-quorum', NONLINEARIZABLE],
    ['leaderless', 'no-persistence', NONLINEARIZABLE],
    ['leaderless', 'local-reads', NONLINEARIZABLE],
  ),
])('%s is invalid with %s', async (store, flaw, violation) => {
  const run = await simulate(`${withFlaw(store, flaw)} --stop-on-violation`);
  expectViolation(run, violation);
  expect(run.topology).toMatchObject(TOPOLOGIES[store]);
});
