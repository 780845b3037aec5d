// The attempts at an `idle-drop` in a job that runs every five seconds, given a scripted service.

import { expect, it } from 'vitest';
import { CallExplorer } from '../../../../src/run/points/calls/call-explorer.ts';
import { PointTable } from '../../../../src/run/points/point-table.ts';

const PERIOD_MS = 5_000;
const STEP_MS = 20;
const points = [...'abcd'].map((id) => ({
  point: {
    kind: 'calls',
    id,
    phase: 'background',
    call: { from: 'app', to: 'db', name: id },
    path: [],
  },
  effects: ['idle-drop'],
  classes: { 'idle-drop': 'job' },
}));

async function explore({ poolGrows = false, job = points }) {
  const learned = { background: [], heads: [], merged: [], lagsMs: {}, periodMs: PERIOD_MS };
  const exploration = { group: 'waits', points, learned, selection: {}, faultsMax: 9, settled: [] };
  const table = new PointTable(exploration, 1);
  const session = {
    ...{ table, targets: table, spec: { exploration }, trial: [], injections: [], onDown: [] },
    dependencies: { workload: { needsNoClient: true } },
    idle: async () => undefined,
  };
  const advance = (isBusy) => {
    stepper.now += STEP_MS * 1e6;
    const effects = isBusy && poolGrows ? ['idle-drop'] : [];
    for (const { point } of stepper.now % (PERIOD_MS * 1e6) === 0 ? job : [])
      for (const effect of table.see({ point, effects }))
        session.trial.push(table.take({ point, effect }).params);
  };
  const stepper = {
    ...{ now: 0, live: {}, work: { required: [] } },
    next: async () => advance(true),
    awaitService: async () => null,
    async until(holds, limitMs) {
      for (let ms = 0; ms < limitMs && !holds(); ms += STEP_MS) advance(false);
    },
  };
  const symptoms = { inspect: async () => undefined, endTrial: async () => session.trial.pop() };
  await new CallExplorer(session).explore({ stepper, symptoms });
  const periods = Math.floor(stepper.now / 1e6 / PERIOD_MS);
  return { tried: table.tried.size, missed: table.missed.size, periods };
}

it('sends requests during the job, so that the pool opens a second connection', async () => {
  expect(await explore({ poolGrows: true })).toEqual({ tried: 1, missed: 0, periods: 2 });
});

it('gives up all calls of the job together if the pool has only one connection', async () => {
  expect(await explore({})).toEqual({ tried: 0, missed: 4, periods: 3 });
});

it('keeps the attempts at a call that the job did not make', async () => {
  expect(await explore({ job: points.slice(0, 3) })).toMatchObject({ missed: 4, periods: 6 });
});
