// A correct store is `valid` in each topology, and has a limit if its failover cannot be tested.
// The low rates only save simulation time.

import { expect, it } from 'vitest';
import { expectValid } from './matrix.ts';
import { simulate, TOPOLOGIES } from './topologies.ts';

it.each(Object.entries(TOPOLOGIES))('%s is valid', async (store, topology) => {
  const run = await simulate(`${store} --rate 15`);
  expect(run, run.description).toMatchObject({ verdict: 'valid', topology });
  expect(run.limits).toEqual(store === 'no-status' ? ['topology-unknown'] : []);
  if (topology.kind !== 'leaderless') expectValid(run);
});

/** The default `failoverWithin`, which no run may spend on a failover that it cannot observe. */
const FAILOVER_LIMIT_NS = 60e9;

it.each([
  ['nodes that never agree', 'status-only --option all-claim-to-lead=1', 'topology-unknown'],
  ['a shard without a replica', 'unreplicated', 'no-failover'],
  ['a proxy that hides the topology', 'proxied', 'topology-unknown'],
])('states a limit for %s', async (_, store, limit) => {
  const { verdict, description, limits, faults } = await simulate(`${store} --rate 10`);
  expect(verdict, description).toBe('valid');
  expect(limits).toContain(limit);
  expect(faults[0].healedAt).toBeLessThan(FAILOVER_LIMIT_NS);
});
