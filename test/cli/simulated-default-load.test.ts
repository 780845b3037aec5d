// The rate, timeout and length that a run derives for an application.

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { repeatArguments } from '../../src/report/repeat-command.ts';
import { projectWith } from '../support/project-files.ts';
import { FINISHED, project } from '../support/recovering-app.ts';
import { nightlyTest } from '../support/tiers.ts';
import { startOrdeal } from './support/ordeal.ts';

/** A correct service that handles one write at a time. */
const SERVER = `
  import fs from 'node:fs';
  import http from 'node:http';
  import { setTimeout as sleep } from 'node:timers/promises';
  const delays = process.argv.slice(2).map(Number);
  fs.appendFileSync('/data/ids', '');
  process.on('SIGTERM', () => process.exit());
  let queue = Promise.resolve();
  http.createServer((request, response) => {
    if (request.method === 'GET')
      return response.end(JSON.stringify(fs.readFileSync('/data/ids', 'utf8').split('/').slice(1)));
    queue = queue.then(async () => {
      await sleep(delays.length > 1 ? delays.shift() : delays[0]);
      fs.appendFileSync('/data/ids', request.url, { flush: true });
      response.end();
    });
  }).listen(3000);`;

const RUN = ['run', '--runtime', 'sim', '--seed', '1'];

/** The last delay applies to all further requests. */
function slowProject(delaysMs: readonly number[], load?: object): string {
  const service = {
    ...{ image: 'node:20', command: `node /app/server.mjs ${delaysMs.join(' ')}` },
    ...{ restart: 'always', expose: [3000], volumes: ['.:/app:ro', 'data:/data'] },
  };
  const app = {
    compose: './compose.yaml',
    actions: { save: { post: '/{id}' } },
    checks: { once: { exactlyOnce: 'save', get: '/' } },
    load,
  };
  return projectWith({
    'server.mjs': SERVER,
    'compose.yaml': JSON.stringify({ services: { app: service }, volumes: { data: {} } }),
    'ordeal.yaml': JSON.stringify({ systems: { app } }, null, 1),
  });
}

async function run(folder: string, words: readonly string[]) {
  const { stdout } = await startOrdeal([...words, '--json'], {}, folder);
  const { results, directory } = JSON.parse(stdout);
  const stored = (name: string) => readFileSync(resolve(folder, directory, name), 'utf8');
  return {
    ...results,
    spec: JSON.parse(stored('test.json')).spec,
    history: stored('history.jsonl'),
  };
}

describe('a slow application', () => {
  it('gets a load that it can serve, and its command reproduces the run', async () => {
    const folder = slowProject([250]);
    const { verdict, spec, history } = await run(folder, RUN);
    expect(verdict).toBe('valid');
    const words = repeatArguments(spec, null);
    expect(words.join(' ')).toMatch(/--rate 3 --concurrency 10 .*--op-timeout 5s/);
    expect((await run(folder, words)).history).toBe(history);
  });

  it('is overloaded by the values of its config and flags, and the run prints a remedy', async () => {
    const folder = slowProject([250], {
      rate: 1,
      concurrency: 12,
      opTimeout: '2s',
      timeLimit: '9s',
    });
    const { spec, doubts } = await run(folder, [...RUN, '--nemesis', 'none', '--rate', '100']);
    const load = { rate: 100, concurrency: 12, operationTimeoutMs: 2_000, timeLimitMs: 9_000 };
    expect(spec).toMatchObject(load);
    const text = expect.stringMatching(/lower --rate.*load: /);
    expect(doubts).toContainEqual({ code: 'operations-failed', text });
  });

  nightlyTest('passes a run, its replay and a sweep with requests of 3 s', async () => {
    const folder = slowProject([3_000]);
    expect(await run(folder, RUN)).toMatchObject({ verdict: 'valid', doubts: [] });
    expect((await startOrdeal(['replay', 'latest'], {}, folder)).exitCode).toBe(0);
    const sweep = [...RUN.with(0, 'sweep'), '--points', 'calls'];
    expect((await startOrdeal(sweep, {}, folder)).exitCode).toBe(0);
  });
});

it('keeps the defaults after a cold start, also for the clients of the rehearsal', async () => {
  const plan = [{ id: 'f1', kind: 'pause', at: 200, until: 3_000, targets: { select: 'all' } }];
  const flags = ['--plan', JSON.stringify(plan), '--time-limit', '3s', '--concurrency', '4'];
  const { spec, operations } = await run(slowProject([800, 1]), [...RUN, ...flags]);
  expect(spec).toMatchObject({ rate: 100, operationTimeoutMs: 2_000 });
  expect(operations.info).toBe(4);
});

it('refuses a timeout without a unit', async () => {
  const { exitCode, stderr } = await startOrdeal(RUN, {}, slowProject([1], { opTimeout: '5' }));
  expect(exitCode).toBe(254);
  expect(stderr).toMatch(/ordeal.yaml:\d+.*load.opTimeout: expected a positive duration/);
});

const LIGHT = [...RUN, '--rate', '5'];
const kindsOnStore = (faults): string[] =>
  faults.filter(({ resolved }) => String(resolved.nodes) === 'store').map(({ kind }) => kind);
const longestMs = (faults): number =>
  Math.round(Math.max(...faults.map(({ planned }) => planned.until - planned.at)) / 1e6);
// This avoids two other flaws: the worker has no timeout, and the API ignores HTTP errors.
const system = {
  nodes: ['app', 'store'],
  nemesis: ['kill', 'restart', 'connection'],
  checks: { added: { ...FINISHED, get: '/added' } },
};

nightlyTest('a run lets a slowly recovering application have every fault', async () => {
  const { verdict, faults, omittedNemeses, warnings } = await run(
    project('slow-recovery', { system }),
    LIGHT,
  );
  expect([verdict, omittedNemeses]).toEqual(['valid', undefined]);
  // The worker is not a node, and the API has no handler for SIGTERM.
  expect(warnings.map(({ code }) => code)).toEqual(['service-unlisted', 'stop-forced']);
  expect(kindsOnStore(faults)).toEqual(expect.arrayContaining(['kill', 'restart']));
  expect(longestMs(faults)).toBe(10_000);
});

nightlyTest('a run shows a crash on both a kill and a restart of the database', async () => {
  const { crashes, faults } = await run(project('crashes', { system, restart: 'always' }), LIGHT);
  const causes = faults.filter(({ id }) => crashes.some((crash) => crash.faults.includes(id)));
  expect(kindsOnStore(causes)).toEqual(expect.arrayContaining(['kill', 'restart']));
});

nightlyTest('a run leaves room for the outage within a time limit', async () => {
  const { spec, faults } = await run(project('slow-recovery', { system }), [
    ...LIGHT,
    '--time-limit',
    '90s',
  ]);
  expect([spec.timeLimitMs, longestMs(faults)]).toEqual([90_000, 10_000]);
});
