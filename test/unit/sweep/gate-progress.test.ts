// The counts and the estimate of a gate, given scripted runs on a virtual clock.

import { expect, it } from 'vitest';
import { scenarios } from '../../../nemeses/scenario/catalog.ts';
import { sleep } from '../../../src/base/clock.ts';
import { bundled } from '../../../src/registry/registry.ts';
import { durationOf, scenarioPoint } from '../../../src/sweep/events/scenario-points.ts';
import { Timings } from '../../../src/sweep/gate/timings.ts';
import { createVirtualClock } from '../../support/virtual-clock.ts';
import { doubt, once, sweepEvents } from './scripted-events.ts';

/** `events` are those of the gate, each with the progress at its time. */
async function gate({
  unitMs = 3_000,
  startMs = 8_000,
  names,
  clock = createVirtualClock(),
  ...settings
} = {}) {
  const events = [];
  let read = () => ({});
  const results = await clock.runUntilSettled(
    sweepEvents({
      ...{ clock, startMs, jobs: 8, runtime: { name: 'docker' } },
      selection: { levels: ['scenarios'] },
      events: {
        scenarios: scenarios.filter(({ name }) => names?.includes(name) ?? true),
        ...{ besideMain: [], faults: ['isolate', 'kill', 'pause', 'delay'], rate: 40 },
      },
      pause: (phase) => sleep(clock, phase === 'start' ? startMs : 5_000),
      // Real scenarios deviate from their steps by about this much.
      during: ({ name }) =>
        sleep(
          clock,
          Math.round(
            unitMs * durationOf(scenarioPoint(name, true)) * (0.8 + (name.length % 5) / 10),
          ),
        ),
      observer: {
        gate(given) {
          read = given;
        },
        gateEvent: (event) => events.push({ ...read(), ...event }),
      },
      ...settings,
    }),
  );
  return { results, events, last: read() };
}

const FEW = ['leader-isolated', 'leader-killed', 'leader-paused'];

it('counts a scenario when it ends, and as checked only after its run', async () => {
  const { events, last } = await gate({ names: FEW, jobs: 1 });
  expect(events.map((each) => [each.scenario ?? each.verdict, each.ended, each.checked])).toEqual([
    ['leader-isolated', 0, 0],
    ['leader-paused', 2, 0],
    ['leader-killed', 3, 0],
    ['valid', 3, 0],
  ]);
  expect(last).toMatchObject({ total: 3, ended: 3, checked: 3, clusters: [] });
});

it('counts a scenario with two workloads after both turns', async () => {
  const workloads = ['set', 'list-append'].map((workload) => ({
    chosen: { system: {}, request: {}, inherited: {}, workload: bundled.workloads.get(workload) },
    planned: { spec: { system: 'store', runtime: 'docker', seed: 1, nodes: 3, workload } },
  }));
  const names = ['leader-isolated', 'leader-paused'];
  const { events } = await gate({ names, jobs: 1, workloads, ...workloads[0] });
  const turns = events.filter(({ scenario }) => scenario?.startsWith('leader-paused'));
  expect(turns.map(({ scenario, ended, total }) => [scenario, ended, total])).toEqual([
    ['leader-paused (set)', 0, 2],
    ['leader-paused (list-append)', 2, 2],
  ]);
});

it('no longer counts the scenarios that an inconclusive check sends back', async () => {
  const result = once({ ...doubt('fault-without-evidence'), showsAtEnd: false });
  const { events, last } = await gate({ names: FEW, jobs: 1, result });
  const counts = events.filter(({ kind }) => kind === 'ended').map(({ ended }) => ended);
  expect(counts.slice(1, 3)).toEqual([2, 1]);
  expect(last.ended).toBe(3);
});

it.each([
  [1, 2_000, 5_000],
  [3, 10_000, 30_000],
  [8, 3_000, 8_000],
  [8, 20_000, 10_000],
])(
  'estimates the time left with %d jobs, a unit of %d ms and starts of %d ms',
  async (jobs, unitMs, startMs) => {
    const { events, last, results } = await gate({ jobs, unitMs, startMs });
    const totalMs = last.elapsedMs;
    // Later, the deviation of a single scenario can exceed the limit.
    const errors = events
      .filter(({ elapsedMs }) => elapsedMs >= totalMs / 3 && elapsedMs <= 0.8 * totalMs)
      .map(({ elapsedMs, remainingMs }) => Math.abs(remainingMs / (totalMs - elapsedMs) - 1));
    expect([results.verdict, errors.length > 10]).toEqual(['valid', true]);
    expect(Math.max(...errors)).toBeLessThan(0.3);
  },
);

it('expects no real waits of a simulated gate', async () => {
  const { events, last } = await gate({
    runtime: { name: 'sim' },
    jobs: 1,
    unitMs: 20,
    pause: undefined,
    startMs: 0,
  });
  const estimates = events.flatMap(({ remainingMs }) => remainingMs ?? []);
  expect(estimates[0]).toBeGreaterThan(last.elapsedMs / 2);
  expect(Math.max(...estimates)).toBeLessThan(2 * last.elapsedMs);
});

it('raises the estimate while a scenario is overdue', async () => {
  const clock = createVirtualClock();
  const estimates = [];
  let read = () => ({});
  const during = async ({ name }) => {
    if (name !== 'leader-killed') return sleep(clock, 5_000);
    for (let minute = 0; minute < 2; minute++) {
      await sleep(clock, 60_000);
      estimates.push(read().remainingMs);
    }
  };
  const observer = { gate: (given) => (read = given) };
  await gate({ clock, names: FEW, jobs: 1, during, observer });
  expect(estimates[1] - estimates[0]).toBeGreaterThan(20_000);
});

it('stores the forecast for the scenarios that an interrupted gate has left', async () => {
  const whole = await gate({ jobs: 3 });
  const stop = new AbortController();
  const observer = { gateEvent: ({ kind }) => kind === 'checked' && stop.abort() };
  const { results } = await gate({ jobs: 3, signal: stop.signal, observer });
  const [{ level, estimatedMs }] = results.levels;
  expect([level, whole.results.levels[0].estimatedMs]).toEqual(['scenarios', 0]);
  expect(estimatedMs).toBeGreaterThan(0);
  expect(estimatedMs).toBeLessThan(whole.last.elapsedMs);
});

it("gives the level the same estimate as the gate's progress", async () => {
  const pairs = [];
  let read = () => ({});
  const observer = {
    gate: (given) => (read = given),
    levels: ([{ estimatedMs }]) => pairs.push([estimatedMs, Math.round(read().remainingMs)]),
  };
  await gate({ observer });
  const [[ofLevel, ofProgress]] = pairs;
  expect([ofLevel, ofLevel > 0]).toEqual([ofProgress, true]);
});

it('excludes the queue from a start, and counts the clusters that ran at once', () => {
  const rows = [0, 20_000, 30_000].map((startedAtMs, index) => ({
    ...{ requestedAtMs: index && 10_000, startedAtMs, beganAtMs: [startedAtMs + 4_000] },
    ...{ tasks: [], endedAtMs: [], closedAtMs: index === 0 ? 30_000 : undefined },
  }));
  const assumed = { startMs: 1_000, failoverMs: 1_000, isSimulated: false };
  expect(new Timings(rows, [], assumed, 50_000)).toMatchObject({ startMs: 4_000, clusters: 2.5 });
});
