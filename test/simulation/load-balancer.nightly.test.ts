// The bundled load-balancer in virtual time, with the whole run around it.

import { expect, test } from 'vitest';
import type { RunSpec } from '../../src/run/types.ts';
import { loadBalancer } from '../../systems/load-balancer/index.ts';
import { SCHEMES } from '../../systems/load-balancer/schemes.ts';
import { simulate } from '../support/bundled.ts';
import { HUNTED, runSpec } from '../support/run-spec.ts';
import { findsPlantedBugs, isNeverBlamed } from './support/planted-bugs.ts';

const specOf = (over: Partial<RunSpec>): RunSpec =>
  runSpec({ system: 'load-balancer', workload: 'balancing', timeLimitMs: 10_000, ...over });

isNeverBlamed(specOf);

test('a balancer that had something open is asked until it has not, whoever else answers', async () => {
  // Found by a hunt: one question was lost, and the next balancer had nothing open.
  const { results } = await simulate(
    specOf({
      ...{ nemesis: HUNTED, seed: 208_177_562, timeLimitMs: 15_000, concurrency: 9, rate: 35 },
      ...{ operationsPerKeyMax: 200, shape: { bursts: true, keySkew: 4 } },
      options: { scheme: 'least-connections', workMs: 1 },
      profile: 'swarm',
      liveness: 'core',
    }),
  );
  expect(results).toMatchObject({ verdict: 'valid', doubts: [] });
});

test.each(SCHEMES)('%s survives the death of half of the nodes', async (scheme) => {
  const parts = { options: { scheme }, nodes: 6, rate: 300, concurrency: 20, seed: 1 };
  const { results } = await simulate(specOf({ ...parts, nemesis: ['kill'] }));
  expect(results.verdict).toBe('valid');
  expect(results.operations.ok).toBeGreaterThan(0.9 * results.operations.invoked);
});

findsPlantedBugs(loadBalancer, specOf);
