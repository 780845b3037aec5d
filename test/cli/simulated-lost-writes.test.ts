// An entry for stale reads must not accept lost writes, and stale reads must not be named as losses.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { projectWith } from '../support/project-files.ts';
import { startOrdeal } from './support/ordeal.ts';

const LONG = { timeout: 300_000 };
const RUN = 'run --runtime sim --seed 1 --nemesis none --rate 50 --concurrency 2 --time-limit 10s';
const known = ['stale-read', 'lost-write-or-stale-read'].map((signature) => ({
  signature,
  reason: 'tracked',
  expires: '2999-01-01',
}));

/** Every `stale`th read returns the previous value. The server runs `onWrite` after each write. */
function store(stale, onWrite = '') {
  return projectWith({
    'package.json': '{}',
    'ordeal.known.yaml': JSON.stringify({ known }),
    'server.js': `
      const lists = new Map();
      let reads = 0, writes = 0;
      require('node:http').createServer(({ url, method }, response) => {
        const [, key, value] = url.split('/');
        const list = lists.get(key) ?? [];
        if (method === 'GET')
          return response.end(JSON.stringify({ value: list.at(++reads % ${stale} ? -1 : -2) ?? null }));
        lists.set(key, [...list, +value]);
        writes++;
        ${onWrite}
        response.end('{}');
      }).listen(3000);`,
    'ordeal.yaml': `
      systems:
        store:
          node: { program: ./server.js, count: 1, ports: [3000] }
          client:
            http:
              register:
                read: { get: "/{key}", value: $.value }
                write: { put: "/{key}/{value}" }`,
  });
}

async function ordeal(folder, line) {
  const words = `${line} --known ordeal.known.yaml`.split(' ');
  const { exitCode, stdout } = await startOrdeal(words, {}, folder);
  return { exitCode, verdict: stdout.split('\n')[0], suggested: stdout.match(/signature: .*/g) };
}

const DROPS = 'if (writes % 10 === 0) lists.set(key, list);';
/** Reads return a snapshot that is renewed every 9 s. */
const SNAPSHOTS = `
  const data = new Map();
  let snapshot = new Map();
  setInterval(() => (snapshot = new Map(data)), 9000);
  require('node:http').createServer(({ url, method }, response) => {
    const [, key, value] = url.split('/');
    if (method !== 'GET') data.set(key, +value);
    response.end(JSON.stringify({ value: snapshot.get(key) ?? null }));
  }).listen(3000);`;
const ACCEPTED = {
  exitCode: 0,
  verdict: expect.stringMatching(/^accepted .*; accepted anomalies may be lost writes/),
  suggested: null,
};
const LOST = { exitCode: 1, suggested: ['signature: lost-write'] };

it.each([
  ['some stale reads', 4, '', ACCEPTED],
  ['reads that always lag', 1, '', ACCEPTED],
  ['stale reads and dropped writes', 4, DROPS, LOST],
])('keys that are written once, with %s', LONG, async (_, stale, onWrite, expected) => {
  expect(await ordeal(store(stale, onWrite), `${RUN} --write-once`)).toMatchObject(expected);
});

it('reads that lag by seconds are no loss', LONG, async () => {
  const folder = store(1);
  writeFileSync(join(folder, 'server.js'), SNAPSHOTS);
  expect(await ordeal(folder, `${RUN} --write-once`)).toMatchObject(ACCEPTED);
});

it('the verdict line of a run without them admits a possible loss', LONG, async () => {
  expect(await ordeal(store(4, DROPS), RUN)).toMatchObject(ACCEPTED);
});

it.each([
  ['stale-read', ACCEPTED],
  ['stale-read,unsynced-log', LOST],
])('the gate of raft-kv with %s', LONG, async (bugs, expected) => {
  const gate = `sweep raft-kv --runtime sim --level scenarios --invariants off --bail --seed 1`;
  const folder = projectWith({ 'ordeal.known.yaml': JSON.stringify({ known }) });
  expect(await ordeal(folder, `${gate} --bug ${bugs}`)).toMatchObject(expected);
});
