// How the gate shares real clusters, and derives their number and its budget, given scripted runs.

import { expect, it } from 'vitest';
import { besideMain, scenarios, suits } from '../../../nemeses/scenario/catalog.ts';
import { podScenarios } from '../../../nemeses/scenario/pods.ts';
import { sleep } from '../../../src/base/clock.ts';
import { CapabilityError } from '../../../src/base/errors.ts';
import { isWorthAStart, nextStartMs, unitMs } from '../../../src/sweep/events/pace.ts';
import { durationOf, scenarioPoint } from '../../../src/sweep/events/scenario-points.ts';
import { createVirtualClock } from '../../support/virtual-clock.ts';
import { diagnosed, doubt, LOST, sweepEvents } from './scripted-events.ts';

const FITTING = scenarios.filter(
  (each) => suits(each, 'known') && (each.votersMin ?? 0) <= 3 && !podScenarios.includes(each),
);
const REPLACED = FITTING.flatMap(({ replaces = [] }) => replaces);
const ALL = FITTING.filter(({ name }) => !REPLACED.includes(name)).flatMap((each) =>
  each.name === 'churn' ? [1, 2, 3].map((run) => ({ ...each, name: `churn-${run}` })) : each,
);
const GIB = 2 ** 30;

async function gate({ scenarioMs = 10_000, during = () => undefined, ...settings } = {}) {
  const clock = createVirtualClock();
  let [running, most] = [0, 0];
  const results = await clock.runUntilSettled(
    sweepEvents({
      ...{ clock, jobs: 8, startMs: 60_000, runtime: { name: 'docker' } },
      selection: { levels: ['scenarios'] },
      events: { scenarios: FITTING, faults: ['isolate', 'kill'], watchesFiles: true, rate: 40 },
      async during(params) {
        during(params);
        most = Math.max(most, ++running);
        await sleep(clock, scenarioMs);
        running--;
      },
      ...settings,
    }),
  );
  const clusters = results.specs.map(({ plan = [] }) => plan.map(({ params }) => params.name));
  const clusterOf = (name) => clusters.find((each) => each.includes(name));
  return { ...results, clusters, clusterOf, most };
}

it('continues on the first cluster, and runs each scenario once and none without faults', async () => {
  const { verdict, clusters, counts } = await gate();
  expect([verdict, counts.passed]).toEqual(['valid', ALL.length]);
  expect(clusters.flat().sort()).toEqual(ALL.map(({ name }) => name).sort());
  expect(clusters[0].slice(0, 2)).toEqual(['leader-isolated', 'leader-cannot-send']);
  expect(clusters).toHaveLength(9);
});

it.each([1, 8])('with %d jobs, orders the scenarios that need a certain cluster', async (jobs) => {
  const { clusterOf } = await gate({ jobs });
  expect(clusterOf('majority-loses-power')[0]).toBe('majority-loses-power');
  for (const name of ['leader-clock-jumps', 'node-joins-in-failover'])
    expect(clusterOf(name).at(-1)).toBe(name);
  for (const name of ['disk-wiped', 'node-leaves-in-failover'])
    expect(clusterOf(name)).toEqual([name]);
});

it('starts more clusters if the scenarios are slow', async () => {
  expect((await gate({ scenarioMs: 100_000, startMs: 5_000 })).most).toBe(8);
});

it('skips only the clock scenario if its cluster cannot shift clocks', async () => {
  const during = ({ name }) => {
    if (name === 'leader-clock-jumps') throw new CapabilityError({ message: 'no clock' });
  };
  expect((await gate({ during })).counts).toMatchObject({ skipped: 1, passed: ALL.length - 1 });
});

it('counts the first scenario only in its own shard', async () => {
  const shards = [1, 2].map((index) => ({ levels: ['scenarios'], shard: { index, count: 2 } }));
  const [one, other] = [await gate({ selection: shards[0] }), await gate({ selection: shards[1] })];
  expect(one.counts.passed + other.counts.passed).toBe(ALL.length);
});

it('warns of an --only that matches nothing in its shard', async () => {
  const selection = {
    levels: ['scenarios'],
    only: ['bridge', 'typo'],
    shard: { index: 1, count: 2 },
  };
  expect((await gate({ selection })).warnings).toContainEqual({
    code: 'only-unmatched',
    text: expect.stringContaining('typo'),
  });
});

it('blames no scenario for a violation that needs no fault', async () => {
  expect(await gate({ result: () => LOST })).toMatchObject({
    violations: [{ faults: [] }],
    clusters: [['leader-isolated'], []],
  });
});

it('ends after its first cluster if the final reads never work', async () => {
  const result = () => ({ ...doubt('final-reads-failed'), showsAtEnd: true });
  const stored = await gate({ jobs: 1, result });
  for (const { verdict, clusters, counts } of [stored, await gate({ jobs: 1, result, stored })])
    expect([verdict, clusters.length, counts.passed]).toEqual(['unknown', 2, 0]);
});

const policy = {
  ...{ expect: 'valid', today: '2027-01-01' },
  known: [{ signature: 'lost-write', expires: '2027-01-01' }],
};

it.each([false, true])(
  'accepts no loss that needs no fault (only at the end: %s)',
  async (showsAtEnd) => {
    const result = () => ({ ...diagnosed('set/lost-element', 'lost-write'), showsAtEnd });
    expect(await gate({ policy, result })).toMatchObject({
      violations: [{ faults: [] }],
      reasons: ['the checks fail without faults, so none was tried'],
    });
  },
);

it('targets the other nodes after an accepted violation, if the leader is hidden', async () => {
  const result = (plan) => {
    const turn = plan.find(({ name }) => name === 'leader-killed')?.turn;
    const id = ['lost-write', undefined, 'stale-read'][turn];
    return id && diagnosed('set/lost-element', id);
  };
  const { violations } = await gate({ policy, result, record: () => ({ hasLeader: false }) });
  expect(violations.map(({ id }) => id).sort()).toEqual(['lost-write', 'stale-read']);
});

it('does not pass a scenario whose first turn had an accepted violation', async () => {
  const result = (plan) =>
    plan.some(({ name, turn }) => name === 'leader-killed' && turn === 0) &&
    diagnosed('set/lost-element', 'lost-write');
  const { points } = await gate({ policy, result, record: () => ({ hasLeader: false }) });
  const violated = points.filter(({ trials }) => trials.scenario === 'violated');
  expect(violated.map(({ point }) => point.scenario)).toEqual(['leader-killed']);
});

it('stores the passed scenarios after Ctrl-C, and resumes with the others', async () => {
  const interruption = new AbortController();
  const during = ({ name }) => name === 'leader-cannot-send' && interruption.abort();
  const stored = await gate({ jobs: 1, during, signal: interruption.signal });
  expect(stored).toMatchObject({ ending: 'interrupted', counts: { passed: 2 } });
  const resumed = await gate({ stored });
  expect([resumed.verdict, resumed.clusters.flat().length]).toEqual(['valid', ALL.length - 2]);
});

it.each([
  [0.25, 0.1, 8],
  [1, 0.1, 3],
  [4, 0.1, 1],
  [0.25, 1, 2],
])('with 7 GiB, runs clusters of %d GiB and %d cores %d at a time', async (gib, cores, most) => {
  const host = { cores: 2, freeBytes: 7 * GIB };
  const meter = (end) => end.then(() => ({ size: { memoryBytes: gib * GIB, cores }, host }));
  expect(await gate({ jobs: 3, startMs: 0, meter })).toMatchObject({ verdict: 'valid', most });
});

it('keeps the assumed number of clusters without a measurement', async () => {
  expect((await gate({ jobs: 3, startMs: 0, meter: async () => null })).most).toBe(3);
});

it.each([
  [1_000, /budget 10m$/],
  [200_000, /budget 10m, which is probably too little: raise --budget$/],
])('with starts of %d ms, announces %s', async (startMs, text) => {
  const { announced } = await gate({ startMs, jobs: 1, timeLimitMs: 600_000 });
  expect(announced).toEqual([expect.stringMatching(text)]);
});

it('opens a cluster with a power loss of each group', async () => {
  const group = (name) => ({ name, nodes: [1, 2, 3].map((n) => name + n), leader: `${name}1` });
  const cluster = { groups: [group('pg'), group('dcs')], gateways: [], bystanders: [] };
  const { clusters } = await gate({
    ...{ jobs: 1, selection: { levels: ['core'] }, record: () => ({ events: [] }) },
    result: () => ({ cluster: { ...cluster, isDeclared: true } }),
    events: {
      ...{ scenarios: ALL, catalog: scenarios, besideMain },
      ...{ faults: ['isolate', 'kill', 'power'], rate: 40 },
    },
  });
  expect(clusters.map(([first]) => first)).toEqual(
    expect.arrayContaining(['majority-loses-power', 'majority-loses-power@dcs']),
  );
});

it('raises its estimate while a scenario overruns', () => {
  const progress = { finishedLength: 4, finishedMs: 4_000, currentLength: 4 };
  const estimates = [0, 76_000].map((currentMs) => unitMs([{ ...progress, currentMs }], 1));
  expect(estimates).toEqual([1_000, 10_000]);
  expect(estimates.map((each) => isWorthAStart(50 * each, 2, 20_000, 20_000))).toEqual([
    false,
    true,
  ]);
});

it('starts a cluster for a smaller gain if the other clusters did not slow down the latest start', () => {
  expect(
    [15_000, 1_000].map((slowdownMs) => isWorthAStart(100_000, 2, 20_000, slowdownMs)),
  ).toEqual([false, true]);
});

it('does not expect a slow start again once its rivals have ended', () => {
  const starts = (...times) => times.map((startMs, rivals) => ({ startMs, rivals }));
  expect([1, 2, 3].map((clusters) => nextStartMs(starts(9, 20, 35, 0), clusters))).toEqual([
    20, 35, 35,
  ]);
  expect(nextStartMs(starts(9, 35, 20), 1)).toBe(20);
  expect(nextStartMs(starts(0), 1)).toBeUndefined();
});

it.each([
  [2_500, 24],
  [12_000, 5],
  [30_000, 5],
])(
  'with a failover of %d ms, expects the longest isolation to take %d',
  (failoverMs, failovers) => {
    const point = scenarioPoint('primary-stays-isolated', true);
    expect(Math.floor(durationOf(point, failoverMs))).toBe(failovers);
  },
);
