// Sweeps of bundled clusters, and plans of scenarios, in the simulator.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ordealIn } from '../sensitivity/run-project.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const SMALL = '--runtime sim --nodes 3 --rate 30 --seed 1';

async function sweep(flags, folder = temporaryFolder('events')) {
  return JSON.parse((await ordealIn(folder, `sweep ${flags} ${SMALL} --level core --json`)).stdout);
}

it('completes core on raft-kv, with faults at its moments', async () => {
  const { results, exitCode } = await sweep('raft-kv');
  expect([exitCode, results.reasons]).toEqual([0, []]);
  const passed = results.points.filter(({ trials }) => Object.values(trials).includes('passed'));
  expect(passed.map(({ point }) => point.event ?? point.scenario)).toEqual(
    expect.arrayContaining([
      'bridge',
      'leader-clock-jumps',
      'node-joins-in-failover',
      'moment vote',
    ]),
  );
});

it('runs every scenario, and a power loss at each moment, in the level scenarios', async () => {
  const command = `sweep raft-kv ${SMALL} --level scenarios --json`;
  const { results, exitCode } = JSON.parse(
    (await ordealIn(temporaryFolder('gate'), command)).stdout,
  );
  expect([exitCode, results.counts.pending]).toEqual([0, 0]);
  expect(results.counts.passed).toBeGreaterThan(15);
  const events = results.points.filter(({ point }) => point.event !== undefined);
  expect(events.map(({ point }) => point.event)).toContain('moment vote');
  for (const { point, trials } of events)
    expect([point.event.split(' ')[0], Object.keys(trials)]).toEqual(['moment', ['power-node']]);
  expect(results.workloads.map(({ name, runs }) => [name, runs > 0])).toEqual([
    ['register', true],
    ['append', true],
  ]);
});

it('names the scenario of a planted bug, and its command reproduces it', async () => {
  const folder = temporaryFolder('events');
  const { results, repeats } = await sweep(
    'raft-kv --bug stale-read --only leader-wakes-alone --bail',
    folder,
  );
  expect(results.violations[0]).toMatchObject({
    text: expect.stringContaining('if a paused leader resumes'),
    recurrence: { clusters: 3 },
  });
  expect((await ordealIn(folder, repeats[0].replace(/^.*?ordeal /, ''))).exitCode).toBe(1);
});

it('lets the nodes of a leaderless system take turns', async () => {
  const { results } = await sweep('quorum-register --only leader-killed');
  expect(results).toMatchObject({
    verdict: 'valid',
    notes: [expect.stringContaining('take turns')],
  });
});

it('aims at quorums, and does not pass a snapshot scenario without a snapshot', async () => {
  const { results } = await sweep('quorum-register --only quorum-changes --only follower-behind');
  expect(results).toMatchObject({
    verdict: 'valid',
    counts: { passed: 1, 'not-reached': 1 },
    warnings: [{ code: 'scenario-not-reached', subject: 'follower-behind' }],
  });
});

it('checks only the history with --invariants off, also in the commands that it prints', async () => {
  const folder = temporaryFolder('events');
  const flags = 'raft-kv --bug small-quorum --only leader-isolated --only leader-killed --bail';
  const { results, repeats, resume } = await sweep(`${flags} --invariants off`, folder);
  const signatures = new Set(results.violations.map(({ signature }) => signature));
  expect([...signatures]).toEqual(['linearizable/nonlinearizable']);
  expect(repeats[0]).toContain('--invariants off');
  const command = resume.replace(/^.*?ordeal /, '');
  const changed = await ordealIn(folder, command.replace('--invariants off', '--invariants on'));
  expect(changed).toMatchObject({
    exitCode: 254,
    stderr: expect.stringContaining('other settings'),
  });
  expect((await ordealIn(folder, command)).exitCode).toBe(1);
});

const isolate = { inject: 'isolate', on: 'leader' };

it.each([
  [{ steps: [isolate, { await: 'failover' }] }, 0, 'valid'],
  [
    { steps: [isolate], trigger: { event: 'logs typo', inject: 'kill', on: 'there' } },
    2,
    'did not occur',
  ],
  [{ steps: [isolate, { await: 'time', failovers: 50 }] }, 2, 'its time ended'],
  [{ steps: [{ await: 'writes' }] }, 2, 'not injected'],
  [{ steps: [{ inject: 'kill' }] }, 254, 'steps/0/on'],
  [{ steps: [{ inject: 'wipe', on: 'follower' }] }, 254, 'tolerates'],
])('runs the scenario %j with exit code %i', async (params, code, text) => {
  const folder = temporaryFolder('events');
  writeFileSync(
    join(folder, 'plan.json'),
    JSON.stringify([{ id: 's1', kind: 'scenario', at: 0, until: 9_000, params }]),
  );
  const { exitCode, stdout, stderr } = await ordealIn(
    folder,
    `run raft-kv ${SMALL} --plan plan.json`,
  );
  expect(stdout + stderr).toContain(text);
  expect(exitCode).toBe(code);
});
