// Stored results are kept only for the software that they tested.

import { chmodSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { resolveRequest } from '../../../src/library/run.ts';
import { compareSoftware } from '../../../src/software/compare.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const COMPOSE = 'compose: compose.yaml';
const PROGRAM = 'node: { program: ../app/main.mjs, count: 1, ports: [3000] }';

/** Permissions do not apply to root. */
const NOBODY = 65_534;
const RUN = 'test/old/shop/2026-01-01T120000.000Z-1';
const STORED_TEST = '{ "format": 1, "runId": "shop-1" }';

afterEach(() => vi.unstubAllEnvs());

async function compare(request, runtime, earlier, options = {}) {
  const chosen = await resolveRequest(request);
  const source = { registry: chosen.registry, setups: [{ ...chosen, runtime }], salt: 's' };
  return compareSoftware({ ...source, ...options }, earlier ? earlier.software : null);
}

function project(name, definition, program) {
  const root = temporaryFolder('software');
  const write = (path, text = '// changed') => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text, { mode: 0o755 });
  };
  write(
    'test/ordeal.yaml',
    `systems:
  shop:
    ${definition}
    actions: { pay: { post: "/{id}", headers: { token: "\${SHOP_TOKEN}" } } }
    checks: { once: { exactlyOnce: pay, get: /paid } }
`,
  );
  write(
    'test/compose.yaml',
    `services:
  app: { build: ./web, ports: [3000] }
  worker: { image: worker, volumes: ["./jobs:/jobs:ro"] }
`,
  );
  write('test/.env', 'SHOP_TOKEN=first-secret-value');
  write('test/web/Dockerfile', 'FROM base');
  for (const path of ['app/main.mjs', 'server', 'test/jobs/job.py']) write(path, '// first');
  const ids = { worker: '1', base: '1', built: '1' };
  const images = {
    prepare: async ({ sources }) => ids[sources[0].name ?? 'built'] ?? Promise.reject(new Error()),
    find: async (image) => ids[image],
  };
  const request = {
    system: 'shop',
    config: join(root, 'test/ordeal.yaml'),
    binary: program && join(root, program),
  };
  const check = (earlier, options) => compare(request, { name, images }, earlier, options);
  const since = async (earlier, options) =>
    (await check(earlier, options)).difference?.text ?? null;
  return { root, write, ids, check, since };
}

it.each([
  ['sim', 'app/main.mjs', PROGRAM, '../app/main.mjs and the program or settings of n1'],
  ['process', 'app/prices.json', PROGRAM, '../app/prices.json'],
  ['docker', 'app/prices.json', PROGRAM, '../app/prices.json'],
  ['docker', 'test/web/main.go', COMPOSE, 'web/main.go'],
  ['docker', 'test/jobs/job.py', COMPOSE, 'jobs/job.py'],
  ['docker', 'test/.env', COMPOSE, ".env and the config's variables"],
])('on %s, ignores output but names a change of %s', async (runtime, path, definition, names) => {
  const { root, write, check, since } = project(runtime, definition);
  const first = await check(null, { ignoredFiles: [join(root, 'test/output')] });
  write('test/output/anything');
  write('test/sweep.log');
  write('test/ordeal.known.yaml');
  write('test/blob.json', '{"type":"ordeal-blob","format":1}');
  write(`${RUN}/test.json`, STORED_TEST);
  symlinkSync(join(root, RUN), join(root, 'test/old/latest'));
  expect(await since(first)).toBeNull();
  write(path, 'SHOP_TOKEN=second-secret-value');
  expect((await check(first)).difference).toEqual({ text: `${names} changed`, isInProject: true });
});

it.each([
  ['test/rules/coverage.json', '{}'],
  ['test/rules/history.jsonl', '{}'],
  ['test/rules/journal.jsonl', '{}'],
  ['test/rules/test.json', STORED_TEST],
  [`${RUN}/sweep.json`, '{}'],
  ['test/audit.log/index.js', ''],
])('does not take the directory of %s for output', async (path, text) => {
  const { write, check, since } = project('docker', COMPOSE);
  write(path, text);
  const first = await check();
  write(join(dirname(path), 'mode.txt'));
  expect(await since(first)).toMatch(/mode.txt changed$/);
});

it('names a deleted file, but not one that has become the known file', async () => {
  const { root, write, check, since } = project('docker', COMPOSE);
  for (const path of ['test/notes.md', 'test/mine.yaml']) write(path);
  const first = await check();
  rmSync(join(root, 'test/notes.md'));
  write('test/mine.yaml', 'known: []');
  expect(await since(first, { ignoredFiles: [join(root, 'test/mine.yaml')] })).toBe(
    'notes.md changed',
  );
});

it.each(['app/node_modules/@a/b', 'node_modules/hoisted', 'app/node_modules/.prisma'])(
  'compares the content of %s',
  async (path) => {
    const { write, check, since } = project('sim', PROGRAM);
    write(`${path}/lib/index.js`, '1');
    const first = await check();
    write(`${path}/lib/index.js`, '1');
    for (const name of ['.cache/a', '.package-lock.json', 'ordeal/package.json'])
      write(`app/node_modules/${name}`);
    expect(await since(first)).toBeNull();
    write(`${path}/lib/index.js`, '2');
    expect((await check(first)).difference).toEqual({
      text: `../${path} changed`,
      isInProject: false,
    });
  },
);

it('names only the directory in a large project', async () => {
  const { write, check, since } = project('docker', COMPOSE);
  for (let index = 0; index <= 1_000; index++) write(`test/data/${index}`);
  const first = await check();
  write('test/data/7', 'other');
  expect(await since(first)).toBe('data/ changed');
});

it('compares a binary outside the project', async () => {
  const { write, check, since } = project('process', PROGRAM, 'server');
  const first = await check();
  write('server');
  expect(await since(first)).toBe('../server changed');
});

it.each([
  ['redis', 'redis-server'],
  ['postgres', 'postgres'],
])("compares this machine's %s in a simulation", async (image, binary) => {
  const { root, write, check, since } = project('sim', COMPOSE);
  write(
    'test/compose.yaml',
    `services:
  app: { image: node, command: node /app/a.js, volumes: [./web:/app], ports: [3000] }
  db: { image: ${image} }`,
  );
  write('test/web/a.js');
  write(`bin/${binary}`, '1');
  vi.stubEnv('PATH', join(root, 'bin'));
  const first = await check();
  write(`bin/${binary}`, '2');
  expect(await since(first)).toBe(`../bin/${binary} changed`);
});

it('compares a variable that only the client reads', async () => {
  const { root, write } = project('sim', PROGRAM);
  write('test/mode.mjs', 'export const { READ_MODE } = process.env;');
  write(
    'test/shop.config.mjs',
    `import { command } from 'ordeal';
import { READ_MODE } from './mode.mjs';
export default { systems: [{
  name: 'shop',
  node: () => ({ run: command('true'), ports: { client: 3000 } }),
  actions: { pay: { post: '/{id}?' + READ_MODE } },
  checks: { once: { exactlyOnce: 'pay', get: '/paid' } },
}] };`,
  );
  const request = { system: 'shop', config: join(root, 'test/shop.config.mjs') };
  const first = await compare(request, { name: 'sim' });
  vi.stubEnv('UNRELATED_JOB_ID', '2');
  vi.stubEnv('READ_MODE', 'stale-reads');
  const second = await compare(request, { name: 'sim' }, first);
  expect(second.difference.text).toBe('the variable READ_MODE changed');
  expect(JSON.stringify(second)).not.toContain('stale-reads');
});

it('stores only salted digests of files that may hold a password', async () => {
  const { write, check } = project('docker', COMPOSE);
  write('test/db', 'hunter2');
  write('test/settings.toml', 'database = "postgres://shop:hunter2@db/shop"');
  const [first, second] = [await check(), await check(null, { salt: 'other' })];
  expect(JSON.stringify(first)).not.toMatch(/first-secret-value|hunter2/);
  for (const name of ['.env', 'db', 'settings.toml'])
    expect(first.software.files.digests[name]).not.toBe(second.software.files.digests[name]);
});

it.each(['node', 'python3'])('compares a Maelstrom program for %s', async (interpreter) => {
  const binary = join(temporaryFolder('maelstrom'), 'echo');
  const check = (text, earlier) => {
    writeFileSync(binary, `#!/usr/bin/env ${interpreter}\n${text}`, { mode: 0o755 });
    return compare({ system: 'maelstrom', workload: 'echo', binary }, { name: 'process' }, earlier);
  };
  const first = await check('1');
  expect((await check('1', first)).difference).toBeNull();
  expect((await check('22', first)).difference.text).toMatch(/\/echo .*changed/);
});

it('compares images, and the bases of a build', async () => {
  const { ids, check, since } = project('docker', COMPOSE);
  const first = await check();
  ids.built = '2';
  expect(await since(first)).toBeNull();
  Object.assign(ids, { worker: '2', base: '2' });
  expect(await since(first)).toBe('the image of app and the image of worker changed');
});

it('accepts another checkout', async () => {
  const first = await project('docker', COMPOSE).check();
  expect(await project('docker', COMPOSE).since(first)).toBeNull();
});

it('distrusts a part that it could not read, now or earlier', async () => {
  const { ids, check } = project('docker', COMPOSE);
  const difference = {
    text: 'the image of worker (not readable) cannot be compared',
    isInProject: false,
  };
  const first = await check();
  ids.worker = undefined;
  const second = await check(first);
  expect(second).toMatchObject({ difference });
  ids.worker = '1';
  expect(await check(second)).toMatchObject({ difference });
});

it.each([undefined, { parts: {}, outputs: [] }, { format: 2, outputs: 1 }])(
  'distrusts the record %j, except for a bundled system',
  async (software) => {
    expect(await project('docker', COMPOSE).since({ software })).toContain('cannot be compared');
    const bundled = await compare({ system: 'raft-kv' }, { name: 'sim' }, { software });
    expect(bundled.difference).toBeNull();
  },
);

it('remembers an accepted change, and does not accept the next one', async () => {
  const { write, check, since } = project('docker', COMPOSE);
  const first = await check();
  write('test/notes.md');
  const second = await check(first, { acceptChanges: true });
  const accepted = ['--accept-changes kept earlier results, although notes.md changed'];
  expect(await check(second)).toMatchObject({ difference: null, software: { accepted } });
  write('test/client.py');
  expect(await since(second)).toBe('client.py changed');
});

it("ignores Ordeal's cache inside the project", async () => {
  const { root, write, check, since } = project('docker', COMPOSE);
  vi.stubEnv('XDG_CACHE_HOME', join(root, 'test/.cache'));
  write('test/node_modules/large/index.js', ' '.repeat(2 ** 23));
  expect(await since(await check())).toBeNull();
});

it('names added and deleted files if --out contains the project', async () => {
  const { root, write, check, since } = project('process', PROGRAM);
  write('app/old.sql');
  const first = await check(null, { ignoredFiles: [root] });
  rmSync(join(root, 'app/old.sql'));
  write('app/new.sql');
  expect(await since(first)).toBe('../app/old.sql and ../app/new.sql changed');
});

it('names a file that was added to a program below an output directory', async () => {
  const { root, write, check, since } = project('docker', COMPOSE);
  const first = await check(null, { ignoredFiles: [join(root, 'test/web')] });
  write('test/web/new.go');
  expect(await since(first)).toBe('web/new.go changed');
});

it('ignores a directory without access, unless a container mounts it', async () => {
  const { root, check, since } = project('docker', COMPOSE);
  chmodSync(root, 0o777);
  chmodSync(join(root, 'test/jobs'), 0o777);
  mkdirSync(join(root, 'test/pgdata'), { mode: 0 });
  // This also loads the modules, which another user may be unable to read.
  await check();
  const user = process.geteuid();
  process.seteuid(user === 0 ? NOBODY : user);
  try {
    expect(await since(await check())).toBeNull();
    mkdirSync(join(root, 'test/jobs/private'), { mode: 0 });
    expect(await since(await check())).toBe('jobs/private (not readable) cannot be compared');
  } finally {
    process.seteuid(user);
  }
});
