// The level `scenarios`, given scripted results of its runs.

import { expect, it } from 'vitest';
import { scenarios } from '../../../nemeses/scenario/catalog.ts';
import { HookError, InputError } from '../../../src/base/errors.ts';
import { outcomeOfSweep } from '../../../src/sweep/outcome.ts';
import { doubt, LOST, NAMES, sweepEvents } from './scripted-events.ts';

const selection = { levels: ['scenarios'] };
const namesOf = ({ performed }) => performed.map(({ name }) => name);
const inScenario = (wanted, result) => (plan) => plan.some(({ name }) => name === wanted) && result;

it('runs each scenario once, the simplest first, and watches files only for a snapshot', async () => {
  const names = ['leader-isolated', 'leader-killed', 'two-failovers', 'follower-behind'];
  const listed = [0, 3, 2, 1].map((index) => scenarios.find(({ name }) => name === names[index]));
  const events = { scenarios: listed, faults: ['isolate', 'kill'], watchesFiles: true, rate: 40 };
  const results = await sweepEvents({ selection, events });
  expect([results.verdict, namesOf(results)]).toEqual(['valid', names]);
  expect(results.performed.filter(({ watchFiles }) => watchFiles)).toMatchObject([
    { name: 'follower-behind' },
  ]);
});

it('names core as a limit, so that no known entry counts as fixed', async () => {
  const results = await sweepEvents({ selection });
  expect(results.levels).toMatchObject([
    { level: 'scenarios', result: 'valid', isRequired: true, faults: 3 },
    { level: 'core', result: 'not-run', isRequired: false, faults: null },
  ]);
  expect(outcomeOfSweep(results)).toMatchObject({ isWhole: false, limits: [{ subject: 'core' }] });
});

it('resumes with only the inconclusive scenario', async () => {
  const result = inScenario('bridge', doubt('fault-without-evidence'));
  const stored = await sweepEvents({ selection, result });
  const resumed = await sweepEvents({ selection, stored });
  expect([stored.verdict, resumed.verdict, namesOf(resumed)]).toEqual([
    'unknown',
    'valid',
    ['bridge'],
  ]);
});

it('resumes as core, with the same faults as a new sweep', async () => {
  const resumed = await sweepEvents({ stored: await sweepEvents({ selection }) });
  const { points, counts } = await sweepEvents();
  expect(resumed).toMatchObject({ verdict: 'valid', points, counts });
  expect(resumed.levels[0]).toMatchObject({ level: 'core', result: 'valid' });
});

it('keeps a violation when it resumes as core', async () => {
  const stored = await sweepEvents({ selection, result: inScenario('bridge', LOST) });
  expect(await sweepEvents({ stored })).toMatchObject({
    verdict: 'invalid',
    counts: { violated: 1 },
  });
});

it('divides the scenarios among shards', async () => {
  const passed = [];
  for (const index of [1, 2]) {
    const { points } = await sweepEvents({
      selection: { ...selection, shard: { index, count: 2 } },
    });
    passed.push(...points.filter(({ trials }) => trials.scenario === 'passed'));
  }
  expect(passed.map(({ point }) => point.scenario).sort()).toEqual(NAMES.toSorted());
});

it.each([
  ['bridge', 'valid', 1],
  ['voting', 'unknown', 0],
])('with --only %s is %s', async (text, verdict, passed) => {
  const results = await sweepEvents({ selection: { ...selection, only: [text] } });
  expect(results).toMatchObject({ verdict, counts: { passed } });
});

it('confirms a violation in the first scenario with two more runs', async () => {
  const results = await sweepEvents({ selection, result: inScenario('leader-isolated', LOST) });
  expect(results.violations).toMatchObject([{ recurrence: { failed: 3, clusters: 3 } }]);
  expect(namesOf(results).filter((name) => name === 'leader-isolated')).toHaveLength(3);
});

it.each([1, 6])(
  'with %d jobs, blames no scenario if the run without faults fails',
  async (jobs) => {
    expect(await sweepEvents({ selection, jobs, result: () => LOST })).toMatchObject({
      violations: [{ faults: [] }],
      reasons: ['the checks fail without faults, so none was tried'],
    });
  },
);

it.each([1, 2, 3])('starts no further run after bad input in run %d', async (number) => {
  const error = new InputError({ message: 'the hook is broken' });
  let runs = 0;
  const result = () => {
    if (++runs === number) throw error;
  };
  await expect(sweepEvents({ result })).rejects.toBe(error);
  expect(runs).toBe(number);
});

it('ends at a mistake in a hook in the search for an optional level', async () => {
  const error = new HookError({ message: 'the hook is broken' });
  const settings = { kinds: ['calls'], selection: { levels: undefined } };
  await expect(sweepEvents({ ...settings, outcome: () => Promise.reject(error) })).rejects.toBe(
    error,
  );
});

it('keeps its verdict if the cluster of that search does not start', async () => {
  const outcome = () => Promise.reject(new InputError({ message: 'db did not become healthy' }));
  const { verdict, notes } = await sweepEvents({
    kinds: ['calls'],
    selection: { levels: undefined },
    outcome,
  });
  expect(verdict).toBe('valid');
  expect(notes).toContainEqual(expect.stringContaining('failed: db did not become healthy'));
});

it('does not pass a stored scenario that a changed config excludes', async () => {
  const stored = await sweepEvents({ selection });
  const events = {
    scenarios: scenarios.filter(({ name }) => name === 'bridge'),
    faults: ['isolate'],
  };
  const resumed = await sweepEvents({ stored, events });
  expect(new Set(namesOf(resumed))).toEqual(new Set(['bridge']));
  expect(resumed.warnings).toMatchObject([
    { code: 'scenario-skipped', subject: 'leader-isolated' },
    { code: 'scenario-skipped', subject: 'leader-killed' },
  ]);
});
