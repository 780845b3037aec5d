// A durable set whose assertion about its timer fails when it resumes after a pause.

import { chmodSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect } from 'vitest';
import { startOrdeal } from '../cli/support/ordeal.ts';
import { projectWith } from './project-files.ts';

export const PANIC_LINE = 'panic: assertion failed: elapsed <= electionTimeout';

const SERVER = `
const fs = require('node:fs');
const file = process.env.DATA + '/log';
fs.appendFileSync(file, '');
let tickedAt = Date.now();
setInterval(() => {
  if (Date.now() - tickedAt > 700) FAILURE;
  tickedAt = Date.now();
}, 50);
function panic() {
  console.error('${PANIC_LINE}');
  process.kill(process.pid, 'SIGABRT');
}
require('node:http').createServer((request, response) => {
  const [, operation, key, value] = request.url.split('/');
  if (operation === 'add') fs.appendFileSync(file, key + ' ' + value + '\\n');
  const rows = fs.readFileSync(file, 'utf8').split('\\n').map((line) => line.split(' '));
  response.end(JSON.stringify(rows.filter((row) => row[0] === key).map((row) => Number(row[1]))));
}).listen(3000);`;

const CONFIG = `systems:
  store:
    node: { program: ./server.js, count: 1, ports: [3000], environment: { DATA: "{data}" } }
    client:
      http:
        set:
          add: { post: "/add/{key}/{value}" }
          read: { get: "/read/{key}" }
`;
const PAUSE = {
  id: 'f1',
  kind: 'pause',
  at: 500,
  until: 2_000,
  targets: { select: 'nodes', nodes: ['n1'] },
};

export const RUN = `run store --seed 1 --time-limit 3s --rate 20 --json --plan ${JSON.stringify([PAUSE])}`;
export const SUPERVISED = 'restartPolicy: always';

interface PanicProject {
  readonly folder: string;
  ordeal(words: string, env?: Readonly<Record<string, string>>): ReturnType<typeof startOrdeal>;
}

/** `settings` are lines of the system's definition. `failure` is what the server does after a pause. */
export function panicProject(settings: readonly string[], failure = 'panic()'): PanicProject {
  const folder = projectWith({
    'ordeal.yaml': CONFIG + settings.map((line) => `    ${line}\n`).join(''),
    'package.json': '{}',
    'server.js': SERVER.replace('FAILURE', failure),
  });
  // Local processes do not run as root.
  chmodSync(folder, 0o755);
  return { folder, ordeal: (words, env = {}) => startOrdeal(words.split(' '), env, folder) };
}

export async function expectPanicKeepsData(
  runtime: string,
  env: Readonly<Record<string, string>> = {},
): Promise<void> {
  const { folder, ordeal } = panicProject([SUPERVISED]);
  const { exitCode, stdout, stderr } = await ordeal(`${RUN} --runtime ${runtime} --keep-data`, env);
  expect(exitCode, stdout + stderr).toBe(1);
  const { results, directory } = JSON.parse(stdout);
  expect(results.checkers.panic.anomalies).toMatchObject([
    { kind: PANIC_LINE, summary: `n1 panicked (SIGABRT): ${PANIC_LINE}` },
  ]);
  const data = resolve(folder, directory, 'data/n1');
  const log = readdirSync(data, { recursive: true })
    .map(String)
    .find((path) => path.endsWith('log'));
  expect(readFileSync(join(data, log ?? 'log'), 'utf8')).toMatch(/^\S+ \d+\n/);
}
