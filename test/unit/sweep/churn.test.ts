// The share of churn in a sweep, given scripted runs.

import { expect, it } from 'vitest';
import { scenarioNamed } from '../../../nemeses/scenario/catalog.ts';
import { sighting, sweepEvents } from './scripted-events.ts';

const events = {
  scenarios: ['leader-isolated', 'churn'].map(scenarioNamed),
  ...{ besideMain: [], faults: ['isolate', 'kill', 'pause'], watchesFiles: false, rate: 40 },
};
const lines = Array.from({ length: 24 }, (_, index) => sighting(`logs step ${index}`, index + 1));

async function scenariosOf(selection) {
  const { specs } = await sweepEvents({
    ...{ events, selection },
    record: ({ name }) => ({ events: name.startsWith('churn') ? [] : lines }),
  });
  return specs.flatMap(({ plan = [] }) => plan.map(({ params }) => params));
}

it('gives each run of a gate other rounds, and the same ones for the same seed', async () => {
  const gate = { levels: ['scenarios'] };
  const runs = (await scenariosOf(gate)).slice(1);
  expect(runs.map(({ name }) => name)).toEqual(['churn-1', 'churn-2', 'churn-3']);
  expect(new Set(runs.map(({ steps }) => JSON.stringify(steps))).size).toBe(3);
  expect((await scenariosOf(gate)).slice(1)).toEqual(runs);
});

it('runs any churn that --only names', async () => {
  const runs = await scenariosOf({ levels: ['scenarios'], only: ['churn-7'] });
  expect(runs.map(({ name }) => name)).toEqual(['leader-isolated', 'churn-7']);
});

it('alternates further churn with the faults at events', async () => {
  const all = await scenariosOf({ levels: ['core', 'more-events'] });
  const later = all.slice(all.findIndex(({ trigger }) => trigger));
  const firstHalf = later.slice(0, later.length / 2);
  const share = firstHalf.filter(({ trigger }) => !trigger).length / firstHalf.length;
  expect(share).toBeGreaterThan(0.05);
  expect(share).toBeLessThan(0.15);
});
