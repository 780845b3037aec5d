// The faults of a gate at declared moments, given scripted results of its runs.

import { expect, it } from 'vitest';
import { scenarios } from '../../../nemeses/scenario/catalog.ts';
import { coverageLimits } from '../../../src/sweep/coverage-limits.ts';
import { LOST, NAMES, sighting, sweepEvents } from './scripted-events.ts';

const levels = ['scenarios'];
const moments = ['vote', 'commit'].map((name) => ({ name, event: `logs ${name}` }));
const shown = [sighting('moment vote'), sighting('moment commit'), sighting('logs other')];

const gate = (settings = {}) =>
  sweepEvents({
    selection: { levels },
    chosen: { system: { moments, source: {} }, request: {} },
    record: () => ({ events: shown }),
    ...settings,
  });
const faultsOf = ({ triggers }) =>
  triggers.map(({ inject, on, event }) => `${inject} ${on} ${event}`).sort();
const untested = (results) =>
  coverageLimits(results).flatMap(({ code, text }) => (code === 'level-not-covered' ? [] : text));
const withFaults = (faults) => ({
  scenarios: scenarios.filter(({ name }) => NAMES.includes(name)),
  ...{ besideMain: [], faults, rate: 40 },
});

it('cuts the power once at each moment, on one further cluster', async () => {
  const results = await gate();
  expect(faultsOf(results)).toEqual(['power there moment commit', 'power there moment vote']);
  expect(results.performed).toHaveLength(NAMES.length + 2);
  expect(results.specs.at(-1).plan).toHaveLength(2);
  expect([results.verdict, untested(results)]).toEqual(['valid', []]);
});

it('kills the node if power losses are unavailable', async () => {
  const results = await gate({ events: withFaults(['isolate', 'kill']) });
  expect(faultsOf(results)).toEqual(['kill there moment commit', 'kill there moment vote']);
});

it('reports a violation at a moment', async () => {
  const result = (plan) => plan.some(({ trigger }) => trigger?.event === 'moment vote') && LOST;
  expect((await gate({ result })).violations).toMatchObject([
    { isConfirmed: true, faults: [{ effect: 'power-node', point: { event: 'moment vote' } }] },
  ]);
});

it('passes with a limit if a moment does not occur', async () => {
  const results = await gate({ record: () => ({ events: shown.slice(0, 1) }) });
  expect([results.verdict, untested(results)]).toEqual([
    'valid',
    ['no scenario showed the moment commit (logs commit), so it had no fault'],
  ]);
});

it('passes with a limit if a moment does not recur in two attempts', async () => {
  const record = ({ trigger }) =>
    trigger?.event === 'moment vote' ? { outcome: 'missed', there: undefined } : { events: shown };
  const results = await gate({ record });
  expect(results.triggers.filter(({ event }) => event === 'moment vote')).toHaveLength(2);
  expect([results.verdict, untested(results)]).toEqual([
    'valid',
    ['the moment vote did not occur again, so it had no fault'],
  ]);
});

it.each([
  ['bridge', []],
  ['moment vote', ['power there moment vote']],
])('selects with --only %s', async (text, faults) => {
  const results = await gate({ selection: { levels, only: [text] } });
  expect([results.verdict, faultsOf(results)]).toEqual(['valid', faults]);
});

it('tries all faults of core at the moments if the gate is resumed with that level', async () => {
  const resumed = await gate({
    stored: await gate(),
    selection: { levels: ['scenarios', 'core'] },
  });
  expect(faultsOf(resumed).filter((fault) => fault.endsWith('vote'))).toEqual([
    'isolate there moment vote',
    'kill leader moment vote',
    'power there moment vote',
  ]);
});
