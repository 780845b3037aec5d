// Scenarios that test less than their steps say.

import { expect, test } from 'vitest';
import { scenario } from '../../nemeses/scenario/scenario.ts';
import { limit } from '../../src/generator/limit.ts';
import { bundled } from '../../src/registry/registry.ts';
import { scenarioNotes } from '../../src/report/scenarios.ts';
import { simulate } from '../../src/search/simulate.ts';
import { runSpec } from '../support/run-spec.ts';

const isolate = { inject: 'isolate', on: 'leader' };
const writes = { await: 'writes' };

async function run(steps, parts = {}, registry = bundled) {
  const plan = [{ id: 's1', kind: 'scenario', at: 0, until: 60_000, params: { steps } }];
  const spec = runSpec({ nodes: 3, rate: 20, timeLimitMs: 60_000, plan, ...parts });
  const { results } = await simulate(spec, { registry });
  return { ...results, note: scenarioNotes(spec, results)[0].text };
}

test('a partition without another side makes the run unknown', async () => {
  expect(await run([isolate, { inject: 'isolate', on: 'all' }, writes])).toMatchObject({
    verdict: 'unknown',
    note: expect.stringContaining('isolate on all'),
  });
});

test('the wiped node has data, and is the `follower` of later steps', async () => {
  const steps = ['wipe', 'pause'].flatMap((inject) => [
    { inject, on: 'follower' },
    writes,
    { heal: 'all' },
  ]);
  const { verdict, faults } = await run(steps, { system: 'gossip', workload: 'g-set' });
  const [wiped, paused] = faults.map(({ evidence }) => evidence.summary.match(/n\d/)[0]);
  expect([verdict, wiped]).toEqual(['valid', paused]);
});

test('the report says that no snapshot was seen', async () => {
  const parts = { system: 'quorum-register', rate: 5 };
  expect((await run([isolate, { await: 'snapshot' }], parts)).note).toContain('no snapshot');
});

test('the report says that no failover happened', async () => {
  const { note } = await run([{ inject: 'pause', on: 'all' }, { await: 'failover' }]);
  expect(note).toContain('no new leader');
});

test.each([
  [{ inject: 'kill', on: 'leader', from: 'others' }, 'from'],
  [{ await: 'writes', failovers: 3 }, 'failovers'],
])('%j is refused, because %s would be ignored', (step, name) => {
  expect(scenario.problems({ params: { steps: [step] } })).toMatchObject([
    { field: `params/steps/0/${name}` },
  ]);
});

test('a scenario that outlasts the workload makes the run unknown', async () => {
  const [system, workload] = [bundled.systems.get('raft-kv'), bundled.workloads.get('register')];
  const create = (settings) => {
    const work = workload.create(settings);
    return { ...work, generator: limit(200, work.generator) };
  };
  const registry = {
    ...bundled,
    // Like a user's system, it gets the full recovery test.
    systems: new Map([['raft-kv', { ...system, recovery: {} }]]),
    workloads: new Map([['register', { ...workload, create }]]),
  };
  const idle = { await: 'time', failovers: 8 };
  const steps = [isolate, writes, { heal: 'all' }, idle, { inject: 'kill', on: 'all' }, writes];
  const { doubts } = await run(steps, {}, registry);
  expect(doubts.map(({ text }) => text)).toEqual([
    expect.stringContaining('ran out of operations'),
  ]);
});
