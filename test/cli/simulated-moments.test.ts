// A generated plan aims at the moments of a YAML config.

import { expect, it } from 'vitest';
import { findSeed } from '../support/find-seed.ts';
import { projectWith } from '../support/project-files.ts';
import { startOrdeal } from './support/ordeal.ts';

/** A durable set with a bug: it has no file for 5 ms of each compaction. */
const SERVER = `
  import fs from 'node:fs';
  import http from 'node:http';
  const file = '/data/values';
  const values = fs.existsSync(file) ? JSON.parse(fs.readFileSync(file)) : {};
  const save = () => {
    fs.writeFileSync(file + '.new', JSON.stringify(values));
    fs.renameSync(file + '.new', file);
  };
  setInterval(() => {
    fs.rmSync(file, { force: true });
    console.log('compacting');
    setTimeout(save, 5);
  }, 2000);
  http.createServer((request, response) => {
    const [, key, value] = request.url.split('/');
    if (value) { (values[key] ??= []).push(Number(value)); save(); }
    response.end(JSON.stringify(values[key] ?? []));
  }).listen(3000);`;

async function run(event: string, seed = 1) {
  const service = {
    ...{ image: 'node:20', command: 'node /app/server.mjs' },
    ...{ expose: [3000], volumes: ['.:/app:ro', 'data:/data'] },
  };
  const store = {
    compose: './compose.yaml',
    moments: [{ name: 'compaction', event }],
    client: { http: { set: { add: { post: '/{key}/{value}' }, read: { get: '/{key}' } } } },
  };
  const folder = projectWith({
    'server.mjs': SERVER,
    'compose.yaml': JSON.stringify({ services: { store: service }, volumes: { data: {} } }),
    'ordeal.yaml': JSON.stringify({ systems: { store } }, null, 1),
  });
  const words = `run --runtime sim --nemesis kill --time-limit 14s --rate 12 --seed ${seed} --json`;
  const { stdout, stderr } = await startOrdeal(words.split(' '), {}, folder);
  expect(stdout, stderr).toContain('"results"');
  return JSON.parse(stdout).results;
}

it('finds a bug that needs a kill at the moment', async () => {
  const { verdict, faults, warnings } = await findSeed(
    (seed) => run('logs compacting', seed),
    (results) => results.verdict !== 'valid',
  );
  expect(verdict).toBe('invalid');
  expect(faults.map(({ hit }) => hit.moment)).toContain('compaction');
  expect(warnings).toBeUndefined();
});

it('warns about a moment that never occurs, and stays conclusive', async () => {
  expect(await run('logs misspelled')).toMatchObject({
    verdict: 'valid',
    warnings: [{ code: 'moment-untested', text: expect.stringContaining('was not observed') }],
  });
});
