// The verdict and the statuses of a sweep, given scripted results of its runs.

import { describe, expect, it } from 'vitest';
import { InterruptedError } from '../../../src/base/errors.ts';
import { PointTable } from '../../../src/run/points/point-table.ts';
import { keyOf } from '../../../src/run/points/selection.ts';
import { OVERLOADED } from '../../../src/run/recovery/result.ts';
import { SweepState } from '../../../src/sweep/state.ts';
import { readSweep } from '../../../src/sweep/stored-sweep.ts';
import { performRuns } from '../../../src/sweep/sweep.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const learned = { background: [], heads: [], merged: [], lagsMs: {}, periodMs: 0, startMs: 0 };
const INVALID = {
  verdict: 'invalid',
  checkers: { rule: { verdict: 'invalid', anomalies: [{ kind: 'bad', summary: '', ops: [] }] } },
};
const unknown = (text) => ({ verdict: 'unknown', doubts: [{ code: 'no-recovery', text }] });
const suspecting = (id) => [{ signature: 'rule/bad', faults: [`${id}:error`] }];

function explore(exploration, ids) {
  const table = new PointTable(exploration, 1);
  for (const id of ids) {
    const call = { from: 'app', to: 'db', name: `CALL ${id}` };
    const point = { kind: 'calls', id, phase: 'action', call, path: [] };
    for (const effect of table.see({ point, effects: ['error'] })) table.take({ point, effect });
  }
  const explored = {
    ...{ learned, hidden: [], notes: [], isComplete: true, points: table.seen },
    tried: Object.fromEntries(table.tried),
    missed: table.wanted('calls').map(keyOf),
  };
  return { plan: table.plan, explored };
}

/** `reached` lists the points of a run, and `outcome` gets those that had a fault. */
async function sweep({ reached = () => ['a', 'b', 'c'], outcome = () => ({}), ...settings } = {}) {
  let number = 0;
  const execute = async ({ planned: { spec } }, observer) => {
    number++;
    const { plan, explored } = spec.exploration ? explore(spec.exploration, reached(number)) : spec;
    const ids = plan.map(({ params }) => params.point.id);
    const {
      suspicions = [],
      early = [],
      ...changes
    } = (await outcome(ids, { number, isAlone: !explored })) || {};
    observer.explored?.({ ...explored, suspicions: early });
    const faults = plan.map(({ id, params }) => ({ id, resolved: params, evidence: {} }));
    const results = { verdict: 'valid', checkers: {}, doubts: [], phasesNs: { main: 0 }, faults };
    return {
      results: { ...results, explored: explored && { ...explored, suspicions }, ...changes },
    };
  };
  const directory = temporaryFolder('sweep');
  const planned = {
    ...{ execute, directory, kinds: ['calls'], selection: {}, notes: [], stored: null },
    ...{ jobs: 1, timeLimitMs: 1e9, fingerprint: '', runtime: { name: 'sim' } },
    planned: { spec: { system: 'app', runtime: 'sim', seed: 1 } },
    signal: new AbortController().signal,
  };
  const warnings = [];
  const state = new SweepState(
    { chosen: {}, ...planned, ...settings },
    { warning: (text) => warnings.push(text) },
  );
  await performRuns(state);
  expect(state.failure).toBeNull();
  state.save(true);
  const results = readSweep(directory);
  const statuses = results.points.map(({ point, trials }) => [point.id, trials.error]);
  return { ...results, warnings, ...Object.fromEntries(statuses) };
}

describe('a sweep', () => {
  it('is valid if all faults pass', async () => {
    expect(await sweep()).toMatchObject({ verdict: 'valid', counts: { passed: 3 } });
  });

  it('finds the fault of a failed run without a suspect', async () => {
    const results = await sweep({ outcome: (ids) => ids.includes('a') && INVALID });
    expect(results).toMatchObject({
      a: 'violated',
      b: 'passed',
      violations: [{ isConfirmed: true }],
    });
  });

  it('keeps a violation that needs several faults', async () => {
    const results = await sweep({ outcome: (ids) => ids.length > 2 && INVALID });
    expect(results).toMatchObject({ verdict: 'invalid', violations: [{ isConfirmed: false }] });
  });

  it('is unknown at its time limit, and can be resumed', async () => {
    const stored = await sweep({ timeLimitMs: 0 });
    expect(stored).toMatchObject({ verdict: 'unknown', ending: 'time-limit' });
    expect(await sweep({ stored })).toMatchObject({ verdict: 'valid', counts: { passed: 3 } });
  });
});

describe('a point', () => {
  it('is given up if a run without faults misses it', async () => {
    const results = await sweep({ reached: (number) => (number === 1 ? ['a', 'b'] : ['a']) });
    expect(results).toMatchObject({ verdict: 'valid', b: 'not-reached' });
  });

  it('is not given up by a run that does not count', async () => {
    const results = await sweep({
      reached: (number) => ([2, 3].includes(number) ? ['a'] : ['a', 'b']),
      outcome: (_, { number }) => number === 3 && unknown(OVERLOADED),
    });
    expect(results.b).toBe('passed');
  });

  it('that the first run missed belongs to each shard that sees it', async () => {
    const results = await sweep({
      selection: { shard: { index: 1, count: 2 } },
      reached: (number) => (number === 1 ? ['a', 'b'] : ['a', 'b', 'd']),
    });
    expect(results).toMatchObject({ a: 'passed', b: 'skipped', d: 'passed' });
  });

  it.each([
    [{ only: ['CALL a', 'CLAL b'] }, 'CLAL b'],
    [{ points: ['calls', 'files'] }, 'files'],
  ])('must exist for each part of the selection %j', async (selection, text) => {
    expect((await sweep({ selection })).reasons).toEqual([expect.stringContaining(text)]);
  });
});

describe('a suspect of a valid run', () => {
  const suspected = (alone, settings) =>
    sweep({
      reached: () => ['a'],
      outcome: (_, { isAlone }) => (isAlone ? alone() : { suspicions: suspecting('a') }),
      ...settings,
    });

  it('passes if it passes alone', async () => {
    expect((await suspected(() => ({}))).a).toBe('passed');
  });

  it('is inconclusive if it cannot be injected alone', async () => {
    expect(await suspected(() => ({ faults: [] }))).toMatchObject({
      a: 'inconclusive',
      warnings: [expect.stringContaining('inconclusive if')],
    });
  });

  it('is left to try if its confirmation is interrupted', async () => {
    const end = new AbortController();
    const interrupt = () => {
      end.abort();
      throw new InterruptedError({ message: 'interrupted' });
    };
    expect((await suspected(interrupt, { signal: end.signal })).a).toBe('pending');
  });

  it('is inconclusive if its confirmation is, even after the run has passed', async () => {
    const late = () => new Promise((resolve) => setImmediate(resolve, unknown('no answer')));
    const outcome = (_, { isAlone }) => (isAlone ? late() : { early: suspecting('a') });
    expect((await sweep({ jobs: 2, outcome })).a).toBe('inconclusive');
  });
});
