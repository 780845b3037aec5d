// A program with assertions, which must give the same results in every runtime.

import { chmodSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect } from 'vitest';
import { startOrdeal } from '../cli/support/ordeal.ts';
import { projectWith } from './project-files.ts';

/** Like the real SDK, it imports koffi and truncates its file. */
const SDK = `
require('koffi');
const fs = require('node:fs');
const fd = fs.openSync(process.env.ANTITHESIS_SDK_LOCAL_OUTPUT, 'w');
exports.emit = (fields) => fs.writeSync(fd, JSON.stringify({ antithesis_assert: fields }) + '\\n');`;

const SERVER = `
const fs = require('node:fs');
const { emit } = require('antithesis-sdk');
const log = process.argv[2];
const condition = fs.existsSync(log);
const location = { file: 'server.js', begin_line: 7 };
emit({ assert_type: 'always', message: '<b>old</b>', condition, location, details: { n: 1 } });
emit({ assert_type: 'sometimes', message: 'restarted', condition });
console.error('{"antithesis_assert":{"assert_type":"sometimes","message":"rare","hit":false}}');
fs.appendFileSync(log, '');
require('node:http').createServer(({ method, url }, response) => {
  if (method === 'POST') fs.appendFileSync(log, url.slice(1) + '\\n');
  response.end(JSON.stringify(fs.readFileSync(log, 'utf8').split('\\n').slice(0, -1)));
}).listen(3000);`;

const CONFIG = `
systems:
  notes:
    node: { program: server.js, count: 1, ports: [3000], args: ["{data}/log"] }
    actions:
      note: { post: "/{id}" }
    checks:
      kept: { exactlyOnce: note, get: / }
`;

const KILL = {
  id: 'f1',
  kind: 'kill',
  at: 300,
  until: 600,
  targets: { select: 'nodes', nodes: ['n1'] },
};

/** Only the first incarnation fails the assertion. */
export async function expectAssertionSurvivesKill(
  runtime: string,
  env: Readonly<Record<string, string>> = {},
): Promise<void> {
  const folder = projectWith({
    'ordeal.yaml': CONFIG,
    'package.json': '{}',
    'server.js': SERVER,
    'node_modules/antithesis-sdk/index.js': SDK,
    'node_modules/koffi/index.js': runtime === 'sim' ? "process.dlopen(module, 'koffi.node');" : '',
  });
  // Local processes do not run as root.
  chmodSync(folder, 0o755);
  const ordeal = (words: string) => startOrdeal(words.split(' '), env, folder);
  const { exitCode, stdout, stderr } = await ordeal(
    `run --runtime ${runtime} --seed 1 --time-limit 1s --rate 20 --json --plan ${JSON.stringify([KILL])}`,
  );
  expect(exitCode, stdout + stderr).toBe(1);
  const { results, directory } = JSON.parse(stdout);
  const summary = 'n1 failed the always assertion at server.js:7 with {"n":1}';
  expect(results.checkers.inside.anomalies).toMatchObject([
    { kind: 'assertion "<b>old</b>"', summary },
  ]);
  expect(results.reached.assertions).toEqual({
    'always: <b>old</b>': true,
    'sometimes: restarted': true,
    'sometimes: rare': false,
  });
  if (runtime !== 'sim') return;
  expect((await ordeal(`check ${directory}`)).exitCode).toBe(1);
  expect((await ordeal('coverage')).stdout.match(/sometimes: .*/g)).toEqual(['sometimes: rare']);
  const page = readFileSync(resolve(folder, directory, 'report.html'), 'utf8');
  expect(page).toMatch(/&#?\w+;b&#?\w+;old/);
  expect(page).not.toContain('<b>old');
}
