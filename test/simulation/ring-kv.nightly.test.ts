// The bundled ring-kv in virtual time, with the whole run around it.

import { expect, test } from 'vitest';
import type { Op } from '../../src/history/types.ts';
import type { RunSpec } from '../../src/run/types.ts';
import { ringKv } from '../../systems/ring-kv/index.ts';
import { simulate } from '../support/bundled.ts';
import { runSpec } from '../support/run-spec.ts';
import { findsPlantedBugs, isNeverBlamed } from './support/planted-bugs.ts';

const specOf = (over: Partial<RunSpec>): RunSpec =>
  runSpec({ system: 'ring-kv', workload: 'rebalancing', timeLimitMs: 10_000, ...over });

isNeverBlamed(specOf);

test('nodes join and leave all the time, and nothing is lost', async () => {
  const options = { spares: 4, loads: 'bounded' };
  const parts = { nodes: 8, options, nemesis: ['partition', 'kill'], timeLimitMs: 30_000, seed: 1 };
  const { results } = await simulate(specOf(parts));
  expect(results.verdict).toBe('valid');
  const { statistics } = results.checkers['ownership'] ?? {};
  const { joined, left } = statistics as { joined: number; left: number };
  expect(Math.min(joined, left)).toBeGreaterThanOrEqual(5);
});

test('a ring that cannot spare a node keeps it', async () => {
  const parts = { nodes: 4, options: { spares: 3, copies: 1 }, timeLimitMs: 3_000, seed: 1 };
  const refusals = new Set<string | undefined>();
  const op = ({ f, type, error }: Op): void => {
    if (f === 'leave' && type !== 'invoke') refusals.add(error?.text);
  };
  const { results } = await simulate(specOf(parts), { observer: { op } });
  expect(refusals).toContain('a ring of 0 cannot keep 1 copy of each key');
  expect(results.verdict).toBe('valid');
});

findsPlantedBugs(ringKv, specOf);
