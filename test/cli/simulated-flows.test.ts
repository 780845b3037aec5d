// An application with a setup, a login, a flow and pages, in the simulator.

import { expect, it } from 'vitest';
import { didNotPass, findSeed } from '../support/find-seed.ts';
import { runStore } from '../support/store.ts';
import { startOrdeal } from './support/ordeal.ts';

const FAULTY = '--runtime sim --time-limit 10s --nemesis connection';
const CALM = '--runtime sim --time-limit 3s --nemesis none';

it('the correct store is valid, also from its stored run, and leaks no secret', async () => {
  const { results, leaks, directory, folder, output } = await runStore(FAULTY);
  expect(results?.verdict, output).toBe('valid');
  expect(results.checkers.once.statistics.observedAcknowledged).toBeGreaterThan(50);
  expect(results.checkers.once.statistics.failed).toBeGreaterThan(0);
  expect((await startOrdeal(['check', directory], {}, folder)).exitCode).toBe(0);
  expect(leaks).toEqual([]);
});

it('runs the setup of an application that needs over two minutes to start', async () => {
  const { results, output } = await runStore(CALM, { bug: 'slow-start' });
  expect(results?.verdict, output).toBe('valid');
});

it.each([
  ['double-charge', FAULTY, 'once', /took effect more than once/],
  ['lost-update', CALM, 'total', /expected the sum to change by \d+/],
])('finds %s', async (bug, flags, check, summary) => {
  const { results } = await findSeed((seed) => runStore(flags, { bug, seed }), didNotPass);
  expect(results.checkers[check].anomalies[0].summary).toMatch(summary);
});

it.each([
  [
    'form: { name: tester',
    'form: { name: other',
    254,
    /ordeal.yaml:8:\d+: the login failed at POST \/login: status 401/,
  ],
  [
    '$.token',
    '$.jwt',
    254,
    /ordeal.yaml:8:.*the capture token \(\$.jwt\) matches nothing in \{ token \}/,
  ],
  ['/users', '/user', 254, /ordeal.yaml:5:\d+: the setup failed at POST \/user: status 401/],
  ['$.id', '$.key', 2, /ordeal.yaml:15:.*the capture cart \(\$.key\) matches nothing/],
  ['$.next', '$.nxet', 2, /the list has a next page after 7 rows/],
])('%s mistyped as %s', async (right, wrong, code, message) => {
  const { exitCode, output, leaks } = await runStore(CALM, {
    edit: (text) => text.replace(right, () => wrong),
  });
  expect(output).toMatch(message);
  expect(exitCode).toBe(code);
  expect(leaks).toEqual([]);
});
