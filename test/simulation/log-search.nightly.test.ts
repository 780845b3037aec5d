// The bundled log-search in virtual time, with the whole run around it.

import { expect, test } from 'vitest';
import type { RunSpec } from '../../src/run/types.ts';
import { logSearch } from '../../systems/log-search/index.ts';
import { simulate } from '../support/bundled.ts';
import { runSpec } from '../support/run-spec.ts';
import { findsPlantedBugs, isNeverBlamed } from './support/planted-bugs.ts';

const specOf = (over: Partial<RunSpec>): RunSpec =>
  runSpec({
    ...{ system: 'log-search', workload: 'searching', timeLimitMs: 10_000 },
    ...over,
  });

isNeverBlamed(specOf);
findsPlantedBugs(logSearch, specOf);

test.each([
  {
    seed: 818,
    nodes: 5,
    operationTimeoutMs: 2405,
    shape: { bursts: true as const, readPercent: 69 },
  },
  { seed: 1799, nodes: 3, operationTimeoutMs: 2036, shape: { keySkew: 3, readPercent: 17 } },
])(
  'lines that faults held up until the end have their time after it: seed $seed',
  async (drawn) => {
    const nemesis = ['partition', 'kill', 'pause', 'clock'];
    const load = { rate: 100, concurrency: 10, keys: 5, operationsPerKeyMax: 200 };
    const { results } = await simulate(
      specOf({ ...drawn, ...load, nemesis, profile: 'swarm', liveness: 'core' }),
    );
    expect(results.verdict).toBe('valid');
    expect(results.checkers).toMatchObject({
      search: { statistics: { 'not-found-ms': expect.toSatisfy((ms) => ms > 5000) } },
    });
  },
);
