// The order and the overlap of a gate's scenarios on real clusters, given scripted runs.

import { describe, expect, it } from 'vitest';
import { scenarios } from '../../../nemeses/scenario/catalog.ts';
import { sleep } from '../../../src/base/clock.ts';
import { bundled } from '../../../src/registry/registry.ts';
import { createVirtualClock } from '../../support/virtual-clock.ts';
import { doubt, LOST, sweepEvents } from './scripted-events.ts';

/** `msOf` gives the time of a scenario. `times` has the start and the end of each, by name and turn. */
async function gate(names, { msOf = () => 10_000, ...settings } = {}) {
  const clock = createVirtualClock();
  const times = {};
  const results = await clock.runUntilSettled(
    sweepEvents({
      ...{ clock, jobs: 8, runtime: { name: 'docker' }, selection: { levels: ['scenarios'] } },
      events: {
        scenarios: scenarios.filter(({ name }) => ['leader-isolated', ...names].includes(name)),
        ...{ besideMain: [], faults: ['isolate', 'kill', 'pause', 'delay'], rate: 40 },
      },
      async during(params) {
        const start = clock.now() / 1e9;
        await sleep(clock, msOf(params));
        times[`${params.name} ${params.turn}`] ??= [start, clock.now() / 1e9];
      },
      ...settings,
    }),
  );
  return { ...results, times };
}

describe('the turns of a scenario for two workloads', () => {
  const workloads = ['set', 'list-append'].map((workload) => ({
    chosen: { system: {}, request: {}, inherited: {}, workload: bundled.workloads.get(workload) },
    planned: { spec: { system: 'store', runtime: 'docker', seed: 1, nodes: 3, workload } },
  }));
  const NAME = 'leader-paused';
  const twice = (settings) => gate([NAME], { workloads, ...workloads[0], ...settings });
  const isTurn = (params, turn) => params.name === NAME && params.turn === turn;
  const slowIn = (turn) => (params) => (isTurn(params, turn) ? 50_000 : 10_000);
  const inTurn = (turn, result) => (plan) => plan.some((each) => isTurn(each, turn)) && result;
  const statusOf = ({ points }) =>
    points.find(({ point }) => point.scenario === NAME).trials.scenario;

  it.each([0, 1])('overlap, and count as one scenario (turn %d is slow)', async (slow) => {
    const { verdict, counts, times, performed } = await twice({ msOf: slowIn(slow) });
    expect([verdict, counts.passed, performed.length]).toEqual(['valid', 2, 4]);
    expect([times[`${NAME} 0`][0], times[`${NAME} 1`][0]]).toEqual([10, 10]);
  });

  it.each([
    [0, 0],
    [0, 1],
    [1, 0],
    [1, 1],
  ])('do not pass if turn %d fails (turn %d is slow)', async (turn, slow) => {
    const red = await twice({ msOf: slowIn(slow), result: inTurn(turn, LOST) });
    expect([red.verdict, statusOf(red)]).toEqual(['invalid', 'violated']);
    const result = inTurn(turn, doubt('fault-without-evidence'));
    const open = await twice({ msOf: slowIn(slow), result });
    expect([open.verdict, statusOf(open)]).toEqual(['unknown', 'inconclusive']);
  });

  it.each([
    [[0], 'passed'],
    [[1], 'passed'],
    [[0, 1], 'not-reached'],
  ])('with an unmet premise in the turns %j, are %s', async (turns, status) => {
    const unmet = { premise: 'reads', reason: 'no read succeeded' };
    const record = (params) => turns.some((turn) => isTurn(params, turn)) && { unmet };
    for (const slow of [0, 1])
      expect(statusOf(await twice({ msOf: slowIn(slow), record }))).toBe(status);
  });

  it.each([0, 1])('are skipped only once the other turn (%d) has its result', async (turn) => {
    const record = (params) =>
      isTurn(params, 1 - turn) && { outcome: 'impossible', reason: 'no target' };
    for (const [result, expected] of [
      [null, ['valid', 'skipped']],
      [doubt('checker-undecided'), ['unknown', 'inconclusive']],
      [LOST, ['invalid', 'violated']],
    ]) {
      const results = await twice({ msOf: slowIn(turn), record, result: inTurn(turn, result) });
      expect([results.verdict, statusOf(results)]).toEqual(expected);
    }
  });

  it('resume with the first, if only the second has passed', async () => {
    const interruption = new AbortController();
    const result = (plan) => {
      if (!plan.some((each) => isTurn(each, 0))) return null;
      interruption.abort();
      return doubt('interrupted');
    };
    const stored = await twice({ msOf: slowIn(0), result, signal: interruption.signal });
    expect([statusOf(stored), `${NAME} 1` in stored.times]).toEqual(['pending', true]);
    const resumed = await twice({ stored });
    expect([statusOf(resumed), `${NAME} 0` in resumed.times]).toEqual(['passed', true]);
  });
});

it('targets each voter of a hidden leader at once, and each on its own cluster', async () => {
  const { times, specs } = await gate(['leader-killed'], { record: () => ({ hasLeader: false }) });
  expect([0, 1, 2].map((turn) => times[`leader-killed ${turn}`][0])).toEqual([10, 10, 10]);
  for (const { plan } of specs)
    expect(new Set(plan.map(({ params }) => params.name)).size).toBe(plan.length);
});

it('begins a scenario with long holds before one with many short waits', async () => {
  const names = ['leader-cannot-send', 'leader-cannot-receive', 'two-failovers', 'bridge'];
  const { specs } = await gate(names, { jobs: 2 });
  expect(specs[1].plan[0].params.name).toBe('bridge');
});

describe('the failover to which the scenarios are scaled', () => {
  const NAMES = ['leader-killed', 'leader-paused', 'two-failovers', 'former-leader-behind'];
  const lastScale = async (firstMs, ownMs) => {
    const record = ({ name }) => ({ failoverMs: firstMs, ownFailoverMs: ownMs[name] });
    const results = await gate(NAMES, { jobs: 1, record });
    const last = results.performed.find(({ name }) => name === 'former-leader-behind');
    return [last.failoverMs, results.notes.filter((each) => each.includes('scaled'))];
  };

  it('is the median so far', async () => {
    expect(await lastScale(10_400, { 'leader-paused': 2_400, 'two-failovers': 2_500 })).toEqual([
      2_500,
      ['the scenarios are scaled to a failover of 2.5s, the median of 3 (the first took 10.4s)'],
    ]);
  });

  it('ignores a kill, which the peers may notice without their failure detector', async () => {
    expect(await lastScale(10_400, { 'leader-killed': 200 })).toEqual([
      10_400,
      ['the scenarios are scaled to a failover of 10.4s'],
    ]);
  });
});
