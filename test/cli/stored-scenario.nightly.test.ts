// The commands that take a stored run, on a run whose plan is a scenario.

import { beforeAll, expect, it } from 'vitest';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { type Finished, ordeal } from './support/ordeal.ts';

const RUN =
  'run raft-kv --runtime sim --bug stale-read --rate 50 --seed 5 --time-limit 10s --liveness none --json';
const steps = [
  { inject: 'isolate', on: 'leader-side' },
  { await: 'failover' },
  { await: 'writes' },
];
const plan = [{ id: 's1', kind: 'scenario', at: 0, until: 10_000, params: { steps } }];
const out = temporaryFolder('scenario');
let run: Finished;

beforeAll(async () => {
  run = await ordeal([...RUN.split(' '), '--plan', JSON.stringify(plan), '--out', out]);
}, 120_000);

it('coverage counts the faults of the scenario', () => {
  expect(JSON.parse(run.stdout).results.reached.planned).toEqual({ partition: 1 });
});

it.each([
  ['check', 'stale-read: Reads are stale'],
  ['replay', 'byte for byte'],
  ['explain', 'not determined: the steps of a scenario'],
  ['shrink --attempts 10 --jobs 1', 'fault s1.1'],
])('`ordeal %s` prints "%s"', { timeout: 120_000 }, async (words, text) => {
  const { directory } = JSON.parse(run.stdout);
  const { exitCode, stdout } = await ordeal([...words.split(' '), directory, '--out', out]);
  expect([exitCode, stdout]).toEqual([1, expect.stringContaining(text)]);
});
