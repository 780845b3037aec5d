// Faults at the events of a user's cluster. The flaw `stale-lock` lies between two file operations.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { describeWithEngine, engine } from '../docker/support/engine.ts';
import { sweep } from './event-sweep.ts';
import { copyProject, expectViolation, runIn } from './run-project.ts';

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
