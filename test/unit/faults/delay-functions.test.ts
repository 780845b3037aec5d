// The fault delay-functions and the moment `enters`, with a tracer that the test controls.

import { expect, it } from 'vitest';
import { delayFunctions } from '../../../nemeses/delay-functions/delay-functions.ts';
import { findNemesis } from '../../../nemeses/index.ts';
import { missingFor } from '../../../src/faults/capabilities.ts';
import { planProblems } from '../../../src/faults/plan/rules.ts';
import { unlessDistorted } from '../../../src/run/judging/distortions.ts';
import { LIMITS } from '../../../src/runtime/sandbox/functions/problems.ts';
import { tracingCapability } from '../../../src/runtime/sandbox/tracing/capability.ts';
import { mergeStatuses } from '../../../src/runtime/sandbox/tracing/merge-statuses.ts';
import { ServerFunctions } from '../../../src/runtime/sandbox/tracing/server-functions.ts';
import { createStage } from './support/carry-out.ts';

const TRACED = { functions: 1, unknown: [] };
const DOWN = { functions: 0, limit: LIMITS.absent };
const STRIPPED = { functions: 0, unknown: ['a'], limit: 'stripped' };
const on = (...nodes) => ({ select: 'nodes', nodes });
const delay = (at, until, functions, delayMs = 20, targets = on('n1', 'n2')) => ({
  ...{ id: `f${at}`, kind: 'delay-functions', at, until, targets },
  params: { functions, delayMs },
});

function createTracing(statuses = {}) {
  const [rules, warnings] = [[], []];
  const nodeOf = (node) => ({
    setTrace: async (rule) => void rules.push(rule),
    traceStatus: async () => ({ ...TRACED, ...statuses[node] }),
  });
  return { rules, warnings, tracing: new ServerFunctions('', nodeOf, (one) => warnings.push(one)) };
}

/** `hits` has the node and the function by their time. */
async function execute(plan, hits, statuses = {}) {
  const { tracing, rules } = createTracing(statuses);
  const stage = createStage(plan, { oneByOne: false, kinds: () => [delayFunctions] });
  stage.cluster.functions = tracing.ability;
  for (const [at, text] of Object.entries(hits)) {
    const [node, name] = text.split(' ');
    stage.clock.setTimer(Number(at), () =>
      tracing.of(node).report({ hits: [{ name, heldMs: 20 }] }),
    );
  }
  await stage.carryOut();
  return { rules, records: stage.controller.records };
}

it('counts only its own holds, in order', async () => {
  const hits = { 110: 'n2 db.b', 120: 'n1 db.a', 130: 'n1 db.b', 140: 'n3 db.a', 150: 'n1 db.ba' };
  const { records } = await execute([delay(100, 200, ['a', 'b'])], hits);
  expect(records[0].evidence).toMatchObject({
    effective: true,
    measurements: {
      delayed: ['db.b', 'db.a'],
      holds: 3,
      heldMs: 60,
      holdsByNode: { n1: 2, n2: 1 },
    },
  });
});

it('misses without a hold, and is healed on time', async () => {
  const { records } = await execute([delay(100, 200, ['a'])], {});
  expect(records).toMatchObject([
    { healedAt: 200e6, evidence: { effective: false, missed: true } },
  ]);
});

it.each([
  [{ n1: { unknown: ['b'] }, n2: { unknown: ['b'] } }, false, 'has a function named b'],
  [{ n1: { unknown: ['b'] }, n2: { functions: 0 } }, false, 'has a function named b'],
  [{ n2: { functions: 0, limit: 'a JVM' } }, true, 'in a; n2 cannot be traced: a JVM'],
  [{ n1: DOWN, n2: DOWN }, true, '1 hold on n1'],
  [{ n2: { failure: 'it exited' } }, false, 'the tracer of n2 failed: it exited'],
  [{ n1: { unknown: ['b'] } }, true, '1 hold on n1'],
])('with a hold and the statuses %j, effective is %s', async (statuses, effective, summary) => {
  const { records } = await execute([delay(100, 200, ['a', 'b'])], { 150: 'n1 a' }, statuses);
  expect(records[0].evidence).toMatchObject({
    effective,
    summary: expect.stringContaining(summary),
  });
  expect(records[0].evidence.missed).toBeUndefined();
});

it.each([
  [{ n2: DOWN }, true, /^no thread of n1 entered a; n2 cannot be traced/],
  [{ n1: STRIPPED, n2: STRIPPED }, undefined, /^n1.+n2 cannot be traced: stripped$/],
  [{ n1: STRIPPED, n2: { functions: 0 } }, undefined, /^n1 cannot be traced/],
  [{ n1: { functions: 0, unknown: ['a'] }, n2: DOWN }, undefined, /has a function named a/],
])('without a hold and with the statuses %j, missed is %s', async (statuses, missed, summary) => {
  const [{ evidence }] = (await execute([delay(100, 200, ['a'])], {}, statuses)).records;
  expect([evidence.effective, evidence.missed]).toEqual([false, missed]);
  expect(evidence.summary).toMatch(summary);
});

it('joins overlapping faults, and ends the tracing with the last', async () => {
  const plan = [delay(100, 300, ['a'], 50, on('n1')), delay(200, 400, ['a', 'b'], 20, on('n1'))];
  const { rules } = await execute(plan, {});
  const texts = rules.map((rule) => rule?.functions.map(({ name, delayMs }) => name + delayMs));
  expect(texts).toEqual([['a50'], ['a50', 'b20'], ['a20', 'b20'], undefined]);
});

it('fires a fault at the first hold in its function, or never', async () => {
  const armed = (id) => ({
    id,
    kind: 'stop',
    at: 100,
    until: 300,
    moment: `enters ${id}`,
    targets: on('n1'),
  });
  const plan = [delay(100, 200, ['a', 'b', 'c']), armed('b'), armed('c')];
  const { records } = await execute(plan, { 120: 'n1 db.a', 150: 'n2 db.b', 160: 'n1 db.b' });
  expect(records.slice(1)).toMatchObject([
    { injectedAt: 150e6, resolved: { note: 'at enters b of n2' } },
  ]);
});

it.each([
  ['enters apply', 150, []],
  ['enters db.apply', 150, []],
  ['enters declared', 150, []],
  ['enters ply', 150, ['/1/moment']],
  ['enters apply', 200, ['/1/moment']],
])('checks the moment "%s" at %i against the delays of the plan', (moment, at, paths) => {
  const kill = { id: 'k', kind: 'kill', at, until: 300, moment, targets: { select: 'there' } };
  const limits = { nodes: ['n1', 'n2'], timeLimitMs: 300, moments: ['enters declared'] };
  const problems = planProblems([delay(100, 200, ['db.apply']), kill], limits);
  expect(problems.map(({ path }) => path)).toEqual(paths);
});

it('shrinks to half of its functions, and is never generated', () => {
  const smaller = delayFunctions.narrower(delay(0, 1, ['a', 'b', 'c'], 20, on('n1')));
  expect(smaller.map(({ params }) => params.functions)).toEqual([['a', 'b'], ['c']]);
  expect(findNemesis('delay-functions')).toBeNull();
});

it.each([
  ['n1', { kind: 'end', code: null, signal: 'SIGTRAP' }, 'unknown'],
  ['n1', { kind: 'end', code: 133, signal: null }, 'unknown'],
  ['n1', { kind: 'line', text: 'SIGTRAP: trace trap' }, 'unknown'],
  ['n1', { kind: 'end', code: null, signal: 'SIGSEGV' }, 'invalid'],
  ['n2', { kind: 'end', code: null, signal: 'SIGTRAP' }, 'invalid'],
])('if n1 was observed, a crash of %s with %j is %s', async (node, output, verdict) => {
  const { tracing, warnings } = createTracing();
  await tracing.ability.setTrace('n1', { type: 'observe' });
  await tracing.ability.setTrace('n1', null);
  tracing.noteOutput(node, output);
  const checkers = { panics: { verdict: 'invalid', anomalies: [] } };
  expect(unlessDistorted(checkers, { doubts: [], warnings }).panics.verdict).toBe(verdict);
});

it('warns of a failure even if the status is never requested', () => {
  const { tracing, warnings } = createTracing();
  tracing.of('n1').report({ status: { ...TRACED, failure: 'it exited' } });
  expect(warnings).toEqual([{ code: 'tracer-failed', text: 'the tracer of n1 failed: it exited' }]);
});

it('ignores a container that ended before its server listened', () => {
  const early = { functions: 0, unknown: [], limit: LIMITS.absent };
  const later = { functions: 1, unknown: ['b'] };
  expect(mergeStatuses([early, later])).toEqual(later);
  expect(mergeStatuses([early])).toEqual(early);
});

it.each([
  [{ architecture: 'arm64' }, 'the servers run on arm64'],
  [{ host: 'darwin/x64' }, 'this machine is darwin/x64'],
  [{ hasEmulatedNode: true }, 'emulated'],
  [{ ptraceScope: '3' }, 'forbids tracing'],
])('is unavailable with %j', (setup, reason) => {
  const capability = tracingCapability({ host: 'linux/x64', architecture: 'amd64', ...setup });
  expect(missingFor('trace-functions', { 'trace-functions': capability }).reason).toContain(reason);
});
