// A server that changes everything in its volumes, and logs their content at each start.

import { chmodSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect } from 'vitest';
import { startOrdeal } from '../cli/support/ordeal.ts';
import { projectWith } from '../support/project-files.ts';

const SERVER = `
const fs = require('node:fs');
const { DATA, SEED } = process.env;
const show = (path) => {
  const { mode, uid } = fs.statSync(path);
  const content = mode & fs.constants.S_IFDIR
    ? fs.readdirSync(path).sort().map((name) => name + show(path + '/' + name))
    : fs.readFileSync(path);
  return '(' + [mode, uid, content] + ')';
};
console.log('found<' + show(DATA) + (SEED ? show(SEED) + fs.existsSync('/marker') : '') + '>');
fs.mkdirSync(DATA + '/items', { recursive: true });
fs.chmodSync(DATA, 0o750);
if (SEED) {
  fs.writeFileSync('/marker', '');
  fs.writeFileSync(SEED + '/changed', 'a longer text');
  fs.rmSync(SEED + '/removed', { recursive: true });
  fs.renameSync(SEED + '/moved', SEED + '/elsewhere');
  fs.fsyncSync(fs.openSync(SEED + '/changed'));
}
require('node:http').createServer((request, response) => {
  if (request.method === 'POST') fs.writeFileSync(DATA + '/items' + request.url, 'x');
  response.end(JSON.stringify(fs.readdirSync(DATA + '/items')));
}).listen(3000);`;

function nodesFor(runtime: string, image: string) {
  if (runtime === 'process')
    return {
      node: { program: 'code/app.cjs', count: 1, ports: [3000], environment: { DATA: '{data}' } },
    };
  const app = {
    ...{ image, entrypoint: ['node', '/code/app.cjs'], expose: [3000] },
    environment: { DATA: '/data', SEED: '/seed' },
    volumes: ['./code:/code:ro', './seed:/seed', 'data:/data'],
  };
  return { compose: { services: { app }, volumes: { data: null } }, nodes: ['app'] };
}

export async function expectFirstStartAfterWipes(runtime: string, image = 'node:22', env = {}) {
  const system = {
    ...nodesFor(runtime, image),
    actions: { add: { post: '/{id}' } },
    checks: { kept: { exactlyOnce: 'add', get: '/', within: '1s' } },
  };
  const folder = projectWith({
    'ordeal.yaml': JSON.stringify({ systems: { wiped: system } }),
    'code/app.cjs': SERVER,
    ...{ 'seed/changed': 'a', 'seed/removed/file': 'b', 'seed/moved': 'c' },
  });
  chmodSync(folder, 0o755);
  // Only virtual time guarantees that the server is back before a second wipe.
  const plan = (runtime === 'sim' ? [800, 2_500] : [800]).map((at, index) => ({
    ...{ id: `f${index + 1}`, kind: 'disk', at, until: at + 200, targets: { select: 'all' } },
    params: { type: 'wipe', lastCopy: true },
  }));
  const words = `run --runtime ${runtime} --seed 1 --time-limit 4s --rate 20 --json --plan`;
  const { exitCode, stdout, stderr } = await startOrdeal(
    [...words.split(' '), JSON.stringify(plan)],
    env,
    folder,
  );
  expect(exitCode, stderr + stdout).toBe(1);
  const { results, directory } = JSON.parse(stdout);
  expect(results.checkers.kept.verdict).toBe('invalid');
  for (const { evidence } of results.faults)
    expect(evidence.summary).toMatch(/lost its data \(\d+ bytes? in /);
  const stored = resolve(folder, directory);
  const log = readdirSync(stored, { recursive: true }).find((name) =>
    /(app|n1)\b.*\.log$/.test(name),
  );
  const [first, ...later] = readFileSync(join(stored, log), 'utf8').match(/found<.*?>/g);
  expect(later).toEqual(plan.map(() => first));
}
