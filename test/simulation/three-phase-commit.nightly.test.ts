// The bundled three-phase-commit in virtual time, with the whole run around it.

import { expect, test } from 'vitest';
import type { RunSpec } from '../../src/run/types.ts';
import { specOfBug } from '../../src/search/selftest.ts';
import { INSIDE } from '../../src/system/invariant.ts';
import type { PlantedBug } from '../../src/system/system.ts';
import { threePhaseCommit } from '../../systems/three-phase-commit/index.ts';
import { simulate } from '../support/bundled.ts';
import { runSpec } from '../support/run-spec.ts';
import { slowTest } from '../support/tiers.ts';
import { findsPlantedBugs, isNeverBlamed } from './support/planted-bugs.ts';

const specOf = (over: Partial<RunSpec>): RunSpec =>
  runSpec({ system: 'three-phase-commit', workload: 'atomic-commit', ...over });
const options = { termination: 'quorum' };

isNeverBlamed((over) => specOf({ ...over, options }));
findsPlantedBugs(threePhaseCommit, specOf);

slowTest.each([
  ['unsynced-vote', 'voted-before-committable'],
  ['count-nobody', 'committable-before-commit'],
  ['presumed-abort', 'one-outcome'],
])('planted bug %s breaks the invariant %s', async (name, invariant) => {
  const bug = threePhaseCommit.bugs.find((one) => one.name === name) as PlantedBug;
  const { results } = await simulate(specOfBug(specOf({ seed: 1 }), bug));
  const anomalies = [expect.objectContaining({ kind: invariant })];
  expect(results.checkers[INSIDE]).toMatchObject({ anomalies: expect.arrayContaining(anomalies) });
});

test('with timeouts crashes split no decision, and partitions do; with quorums neither does', async () => {
  const judged = async (over: Partial<RunSpec>) => {
    const { results } = await simulate(specOf({ seed: 2, timeLimitMs: 15_000, ...over }));
    return [results.verdict, results.outsidePromise?.length ?? 0];
  };
  expect(await judged({ nemesis: ['kill'] })).toEqual(['valid', 0]);
  expect(await judged({ nemesis: ['partition'] })).toEqual(['invalid', 1]);
  expect(await judged({ nemesis: ['partition'], options })).toEqual(['valid', 0]);
});
