// Faults at the events of a user's cluster. The flaw `stale-lock` lies between two file operations.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { describeWithEngine, engine } from '../docker/support/engine.ts';
import { nightlyTest } from '../support/tiers.ts';
import { copyProject, expectViolation, runIn, sweepIn } from './run-project.ts';

async function expectStaleLock(runtime, data, env = {}) {
  const folder = copyProject('store');
  const params = {
    steps: [
      { inject: 'isolate', on: 'leader' },
      { await: 'failover', failovers: 4 },
    ],
    trigger: {
      event: `file create ${data}/store/repair.lock`,
      role: 'former-leader',
      inject: 'kill',
      on: 'there',
    },
  };
  // The second scenario runs only if the first leader had no entry to repair.
  const plan = ['s1', 's2'].map((id) => ({ id, kind: 'scenario', at: 0, until: 90_000, params }));
  writeFileSync(join(folder, 'plan.json'), JSON.stringify(plan));
  const flags = `--runtime ${runtime} --rate 30 --time-limit 90s --plan plan.json --option flaw=stale-lock`;
  expectViolation(await runIn(folder, `mapping ${flags}`, env), /^panic\//);
}

function sweep(flags) {
  return sweepIn(copyProject('store'), `mapping --points events ${flags}`);
}

it('kills a simulated node between two file operations', () => expectStaleLock('sim', '/data'));

it('sweeps a scenario of a correct store in local processes', async () => {
  expect(await sweep('--runtime process --only majority-loses-power')).toMatchObject({
    verdict: 'valid',
    counts: { passed: 1 },
  });
});

describeWithEngine('in Docker', () => {
  it('kills a node between two file operations', () =>
    expectStaleLock('docker', '/var/lib/ordeal', { DOCKER_HOST: engine().address }));
});

nightlyTest('a sweep reduces a scenario to any power loss, and names the file', async () => {
  const { violations } = await sweep(
    '--runtime sim --rate 10 --option flaw=unsynced-id --only majority-loses-power',
  );
  expect(violations).toMatchObject([
    {
      text: 'A node cannot start after any power loss',
      diagnosis: { summary: expect.stringContaining('node-id') },
    },
  ]);
});

nightlyTest('a sweep learns that event, and names it', async () => {
  const { violations } = await sweep(
    '--runtime sim --rate 15 --nemesis pause,kill --option flaw=stale-lock --only create --bail',
  );
  expect(violations[0].text).toMatch(
    /^A node cannot start if .* just after `create \/data\/store\/repair.lock`/,
  );
});
