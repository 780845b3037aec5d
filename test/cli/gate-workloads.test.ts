// The gate of a bundled system whose workloads share the scenarios, in the simulator.

import { expect, it } from 'vitest';
import { ordealIn } from '../sensitivity/run-project.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const GATE = 'sweep lock-server --runtime sim --seed 1 --level scenarios --only leader-killed';

it('names its workloads, and is resumed only with the same ones', async () => {
  const folder = temporaryFolder('gate');
  const { stdout, exitCode } = await ordealIn(folder, GATE);
  expect(exitCode).toBe(0);
  expect(stdout).toContain('workloads lock, fenced-register, lease');
  expect(stdout).not.toContain('nothing to check');
  const resume = 'sweep lock-server --resume runs/latest';
  expect((await ordealIn(folder, resume)).exitCode).toBe(0);
  const refused = await ordealIn(folder, `${resume} --workload lock`);
  expect(refused.exitCode).toBe(254);
  expect(refused.stderr).toContain('had other workloads: lock, fenced-register, lease');
});

it.each([GATE, 'run lock-server --runtime sim --seed 1 --time-limit 5s --nemesis none'])(
  'does not list fencing as checked under the lock workload: %s',
  async (command) => {
    const { stdout } = await ordealIn(temporaryFolder('gate'), `${command} --workload lock`);
    expect(stdout).toContain('fencing had nothing to check: tokens increased');
    expect(stdout).toMatch(/checkers: mutex/);
    expect(stdout).not.toMatch(/checkers:.*fencing|workloads /);
  },
);
