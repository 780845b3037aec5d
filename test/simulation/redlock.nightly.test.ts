// The bundled redlock in virtual time, with the whole run around it.

import { expect, test } from 'vitest';
import type { RunSpec } from '../../src/run/types.ts';
import { redlock } from '../../systems/redlock/index.ts';
import { simulate } from '../support/bundled.ts';
import { runSpec } from '../support/run-spec.ts';
import { findsPlantedBugs, isNeverBlamed } from './support/planted-bugs.ts';

const specOf = (over: Partial<RunSpec>): RunSpec =>
  runSpec({ system: 'redlock', workload: 'lock', nodes: 6, timeLimitMs: 10_000, ...over });

isNeverBlamed(specOf);

test('wrong clocks give the lock to two, and the tokens still grow', async () => {
  const parts = { workload: 'fenced-register', nemesis: ['clock'], seed: 4 };
  const { checkers, outsidePromise } = (await simulate(specOf(parts))).results;
  expect([checkers['lease-exclusion']?.verdict, checkers['fencing']?.verdict]).toEqual([
    'invalid',
    'valid',
  ]);
  expect(outsidePromise).toHaveLength(1);
});

findsPlantedBugs(redlock, specOf);
