// Each level of a sweep beyond `core` injects faults, on the smallest system that has them.

import { chmodSync } from 'node:fs';
import { expect, it } from 'vitest';
import { ordealIn } from '../sensitivity/run-project.ts';
import { projectWith } from '../support/project-files.ts';

const STORE = String.raw`
  const fs = require('node:fs');
  const log = fs.openSync('/data/ids', 'a');
  fs.fsyncSync(fs.openSync('/data', 'r'));
  const ids = () => fs.readFileSync('/data/ids', 'utf8').match(/[\w-]{36}/g) ?? [];
  require('node:http').createServer(({ method, url }, response) => {
    if (method === 'GET') return response.end(JSON.stringify(ids()));
    fs.writeSync(log, '\n' + url + '\n');
    fs.fsyncSync(log);
    response.end();
  }).listen(3000);`;

const APP = `
  const post = (path) => fetch('http://store:3000' + path, { method: 'POST', signal: AbortSignal.timeout(300) });
  require('node:http').createServer(async ({ url }, response) => {
    const reply = await post('/save' + url).catch(() => post('/retry' + url)).catch(() => null);
    response.writeHead(reply?.status ?? 503).end();
  }).listen(3000);`;

/** A set in which an add needs both nodes, and a read merges them. */
const REPLICA = String.raw`
  const fs = require('node:fs');
  const file = process.env.DATA + '/log';
  fs.appendFileSync(file, '');
  const peer = async (path) => (await fetch(process.env.PEER + path, { signal: AbortSignal.timeout(300) })).json();
  async function handle(verb, query) {
    const [key, value] = query.split('=');
    if (value) fs.appendFileSync(file, query + '\n');
    const own = fs.readFileSync(file, 'utf8').split('\n').filter((line) => line.startsWith(key + '='));
    const others = verb === '/both' ? await peer('/own?' + query) : [];
    return [...new Set([...own.map((line) => Number(line.split('=')[1])), ...others])];
  }
  require('node:http').createServer(({ url }, response) => {
    handle(...url.split('?')).then((set) => response.end(JSON.stringify(set)), () => response.writeHead(504).end());
  }).listen(3000);`;

/** The levels in which a sweep injected faults, and passed. */
async function passedLevels(flags, files = {}) {
  const folder = projectWith(files);
  chmodSync(folder, 0o755);
  const { exitCode, stdout, stderr } = await ordealIn(
    folder,
    `sweep ${flags} --runtime sim --seed 1 --json`,
  );
  expect(exitCode, stdout.slice(0, 3_000) + stderr).toBe(0);
  const { levels } = JSON.parse(stdout).results;
  return levels
    .filter(({ result, tried }) => result === 'valid' && tried > 0)
    .map(({ level }) => level);
}

it('completes all levels of an application', async () => {
  const service = (name, ...volumes) => ({
    ...{ image: 'node:20', command: `node /app/${name}.cjs`, restart: 'always' },
    ...{ expose: [3000], volumes: ['.:/app:ro', ...volumes] },
  });
  const services = { app: service('app'), store: service('store', 'data:/data') };
  const app = {
    ...{ compose: './compose.yaml', nodes: ['app', 'store'], clientServices: ['app'] },
    recoverWithin: '5s',
    actions: { save: { post: '/{id}' } },
    checks: { saved: { atLeastOnce: 'save', service: 'store', get: '/', within: '1s' } },
  };
  const levels = await passedLevels('--level all', {
    'app.cjs': APP,
    'store.cjs': STORE,
    'compose.yaml': JSON.stringify({ services, volumes: { data: {} } }),
    'ordeal.yaml': JSON.stringify({ systems: { app } }),
  });
  expect(levels).toEqual(['core', 'equivalent', 'second-faults', 'startup', 'files']);
});

it('completes the other events of a cluster', async () => {
  const levels = await passedLevels(
    'raft-kv --nodes 3 --rate 10 --nemesis kill --level more-events',
  );
  expect(levels).toEqual(['core', 'more-events']);
});

it('completes the calls of a cluster', async () => {
  const pair = {
    node: {
      ...{ program: './replica.cjs', count: 2, ports: [3000], peerFormat: 'http://{host}:3000' },
      environment: { PEER: '{peers}', DATA: '{data}' },
    },
    topology: 'leaderless',
    client: {
      http: { set: { add: { post: '/both?{key}={value}' }, read: { get: '/both?{key}' } } },
    },
  };
  const levels = await passedLevels('--points calls,events --nemesis kill --rate 5 --level calls', {
    'replica.cjs': REPLICA,
    'ordeal.yaml': JSON.stringify({ systems: { pair } }),
  });
  expect(levels).toEqual(['core', 'calls']);
});
