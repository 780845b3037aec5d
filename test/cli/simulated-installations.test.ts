// Simulation on an imitated future Node.js, and in a project that uses Yarn Plug'n'Play.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { root } from '../support/imports.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { ordeal } from './support/ordeal.ts';

const PROJECT = {
  'ordeal.yaml': `systems:
  memory:
    node: { program: ./server.cjs, count: 1, ports: [3000] }
    client:
      http:
        register:
          read: { get: "/{key}", value: $.value }
          write: { put: "/{key}", body: { value: "{value}" } }
`,
  'server.cjs': `const values = new Map();
require('http').createServer(async (request, response) => {
  const body = await require('stream/consumers').text(request);
  if (request.method === 'PUT') values.set(request.url, body);
  response.end(values.get(request.url) ?? '{"value":null}');
}).listen(3000);`,
  // Each simulated process loads changes.cjs before the simulator's bindings.
  'future.cjs': `const threads = require('worker_threads');
Object.defineProperty(process.versions, 'node', { value: '99.0.0' });
threads.Worker = class extends threads.Worker {
  constructor(file, options) {
    if (/node-worker/.test(file)) options.execArgv.push('--require', __dirname + '/changes.cjs');
    super(file, options);
  }
};
require('module').syncBuiltinESMExports();`,
};

function run(changes: string, files: Record<string, string> = {}) {
  const folder = temporaryFolder('installation');
  const prelude = `process.removeAllListeners('warning');
const binding = require('internal/test/binding').internalBinding;`;
  const all = { ...PROJECT, 'changes.cjs': prelude + changes, ...files };
  for (const [name, text] of Object.entries(all)) writeFileSync(join(folder, name), text);
  const words = 'run memory --runtime sim --seed 1 --nemesis none --time-limit 1s'.split(' ');
  return ordeal([...words, '--config', join(folder, 'ordeal.yaml'), '--out', folder], {
    NODE_OPTIONS: `--require "${join(folder, 'future.cjs')}"`,
  });
}

it('runs on a newer major version that lacks optional internals, with a note', async () => {
  const { exitCode, stderr } = await run(
    `delete binding('performance').installGarbageCollectionTracking; delete binding('fs').statfs;`,
  );
  expect(stderr).toContain('simulation is untested on Node.js 99.0.0');
  expect(exitCode, stderr).toBe(0);
});

it.each([
  ['built-in modules', `delete binding('os').getLoadAvg;`],
  [
    'fs.writeFile',
    `const { open } = binding('fs'); require('fs').writeFileSync = (path) => open(path, 1, 0);`,
  ],
  [
    'socket writes',
    `require('internal/stream_base_commons').writeGeneric = () => ({ async: true, bytes: 0 });`,
  ],
])('refuses a release that changes %s', async (check, changes) => {
  const { exitCode, stderr } = await run(changes);
  expect(stderr).toContain(`failed on Node.js 99.0.0: the check of ${check} did not pass`);
  expect(exitCode).toBe(254);
});

it("advises another linker if a package is missing under Plug'n'Play", async () => {
  const { stderr } = await run('', { '.pnp.cjs': '', 'server.cjs': `require('in-archive')` });
  expect(stderr).toMatch(/hint: .*nodeLinker: node-modules/);
});

it('refuses an older major version', async () => {
  const older = `Object.defineProperty(process.versions, 'node', { value: '24.0.0' });`;
  const words = ['--import', `data:text/javascript,${older}`, 'bin/ordeal.mjs', '--version'];
  const { exitCode, stderr } = await execa(process.execPath, words, { cwd: root, reject: false });
  expect(stderr).toContain('Ordeal needs Node.js 26 or newer');
  expect(exitCode).toBe(255);
});
