// A footprint sweep divides its actions among clusters, and ends its optional levels early.

import { availableParallelism } from 'node:os';
import { expect, it } from 'vitest';
import { lanesOf } from '../../../src/sweep/lanes.ts';
import { sweep } from './scripted-sweep.ts';

const ids = [...'abcdefghijkl'];
const seenOf = (id) => {
  const call = { from: 'app', to: 'db', name: `CALL ${id}` };
  return { point: { kind: 'calls', id, phase: 'action', action: id, call, path: [] } };
};

it('puts each point in one lane, also that of an unknown action', () => {
  const lanes = lanesOf(ids.map(seenOf), 4, 8);
  expect(lanes).toHaveLength(2);
  for (const id of [...ids, 'new', undefined])
    expect(lanes.filter((has) => has(seenOf(id)))).toHaveLength(1);
});

it.each([
  [11, 4, 8],
  [12, 2, 8],
  [12, 4, 1],
])('does not divide %i actions with %i jobs on %i processors', (actions, jobs, processors) => {
  expect(lanesOf(ids.slice(0, actions).map(seenOf), jobs, processors)).toEqual([]);
});

it('divides a few actions if they are slow', () => {
  expect(lanesOf(ids.slice(0, 4).map(seenOf), 4, 8, true)).toHaveLength(2);
});

it('tries each fault once', async () => {
  const runs = [];
  const { verdict } = await sweep({
    hasFootprints: true,
    jobs: 4,
    reached: () => ids,
    traits: Object.fromEntries(ids.map((id) => [id, seenOf(id)])),
    outcome: (tried) => void (tried.length > 0 && runs.push(tried)),
  });
  expect(verdict).toBe('valid');
  expect(runs).toHaveLength(Math.min(2, availableParallelism()));
  expect(runs.flat().sort()).toEqual(ids);
});

it.each([
  [34_000, 1],
  [1e9, 2],
])('with %i ms left, tries %i of two equivalent faults', async (timeLimitMs, passed) => {
  const alike = { classes: { error: 'same' } };
  const results = await sweep({
    ...{ hasFootprints: true, runtime: { name: 'docker' }, timeLimitMs },
    reached: () => ['a', 'b'],
    traits: { a: alike, b: alike },
  });
  expect(results).toMatchObject({ verdict: 'valid', counts: { passed } });
});
