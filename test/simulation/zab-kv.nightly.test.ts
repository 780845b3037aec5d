// The bundled zab-kv in virtual time, with the whole run around it.

import { describe, expect, test } from 'vitest';
import type { RunSpec } from '../../src/run/types.ts';
import { zabKv } from '../../systems/zab-kv/index.ts';
import { simulate } from '../support/bundled.ts';
import { HUNTED, raftKvSpec } from '../support/run-spec.ts';
import { findsPlantedBugs, isNeverBlamed } from './support/planted-bugs.ts';

const specOf = (over: Partial<RunSpec>): RunSpec =>
  raftKvSpec({ system: 'zab-kv', timeLimitMs: 10_000, ...over });

isNeverBlamed(specOf);

describe('with locks on ephemeral nodes', () => {
  isNeverBlamed((over) => specOf({ workload: 'lock', ...over }));
});

test('local reads are sequentially consistent, and no more', async () => {
  const parts = { seed: 1, nemesis: ['partition'], rate: 300, options: { reads: 'local' } };
  const judged = async (consistency: string) => {
    const settings = { consistency: [consistency] };
    return (await simulate(specOf({ ...parts, settings }))).results.verdict;
  };
  expect(await judged('sequential')).toBe('valid');
  expect(await judged('linearizable')).toBe('invalid');
});

test('links that lose one message in ten carry what clients ask for again', async () => {
  // Found by a hunt: more waited before each channel than its window let through, for good.
  const { results } = await simulate(
    specOf({
      ...{ workload: 'lock', nemesis: HUNTED, seed: 1_863_066_059, timeLimitMs: 15_000 },
      ...{ concurrency: 37, operationsPerKeyMax: 200, shape: { readPercent: 16 } },
      options: { patienceMs: 879, sessionsMax: 121, sessionMs: 1828 },
      profile: 'swarm',
      liveness: 'core',
    }),
  );
  expect(results).toMatchObject({ verdict: 'valid', doubts: [] });
});

findsPlantedBugs(zabKv, specOf);
