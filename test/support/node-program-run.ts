// One definition of a Node.js program, which must pass the same test in every runtime.

import { chmodSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect } from 'vitest';
import { startOrdeal } from '../cli/support/ordeal.ts';
import { projectWith } from './project-files.ts';

const SERVER = `
const fs = require('node:fs');
const log = process.argv[2];
console.log('started', require('hoisted'), fs.readFileSync('version.txt', 'utf8'));
fs.appendFileSync(log, '');
require('node:http').createServer(({ method, url }, response) => {
  if (method === 'POST') fs.appendFileSync(log, url.slice(1) + '\\n');
  response.end(JSON.stringify(fs.readFileSync(log, 'utf8').split('\\n').slice(0, -1)));
}).listen(3000);`;

const CONFIG = `
systems:
  notes:
    node: { program: v1/bin/server.js, count: 1, ports: [3000], args: ["{data}/log"] }
    versions: [{ name: v1 }, { name: v2, program: v2/server.js }]
    actions:
      note: { post: "/{id}" }
    checks:
      kept: { exactlyOnce: note, get: / }
`;

const PLAN = JSON.stringify([{ id: 'f1', kind: 'upgrade', at: 300, until: 4_000, params: {} }]);

/** Covers the working directory, hoisted packages, the data directory, versions and rules. */
export async function expectUpgradeKeepsData(
  runtime: string,
  env: Readonly<Record<string, string>> = {},
): Promise<void> {
  const folder = projectWith({
    'ordeal.yaml': CONFIG,
    'node_modules/hoisted/index.js': "module.exports = 'version';",
    'v1/package.json': '{}',
    'v1/bin/server.js': SERVER,
    'v1/version.txt': 'one',
    'v2/package.json': '{}',
    'v2/server.js': `${SERVER} // changed`,
    'v2/version.txt': 'two',
  });
  // Local processes do not run as root.
  chmodSync(folder, 0o755);
  const words = `run --runtime ${runtime} --seed 1 --time-limit 4s --rate 20 --json`.split(' ');
  const { exitCode, stdout, stderr } = await startOrdeal([...words, '--plan', PLAN], env, folder);
  expect(exitCode, stdout + stderr).toBe(0);
  const { results, directory } = JSON.parse(stdout);
  expect(results.checkers.kept.verdict).toBe('valid');
  expect(results.operations.ok).toBeGreaterThan(1);
  const log = readFileSync(resolve(folder, directory, 'nodes/n1.log'), 'utf8');
  expect(log).toMatch(/started version one.*started version two/s);
}
