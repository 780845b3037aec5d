// Common libraries in simulation: HTTP/2 and gRPC, native add-ons, pino's transports, and idle TLS.

import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, it } from 'vitest';
import { CapabilityError } from '../../../src/base/errors.ts';
import { startError } from '../../../src/runtime/abilities/refusals.ts';
import { importedSymbols } from '../../../src/runtime/sim/nodejs/bindings/add-ons/imported-symbols.ts';
import { findImpurity } from '../../../src/runtime/sim/nodejs/bindings/add-ons/purity.ts';
import { otherNodeBinaries } from '../../support/node-binaries.ts';
import { isThere } from '../../support/requirements.ts';
import { simulateServers } from '../../support/simulated-servers.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { nightlyTest, slowTest, tier } from '../../support/tiers.ts';
import { program } from './kernel/programs.ts';

type Outcome = Record<'lines' | 'clients' | 'exits' | 'problems', string[]>;

const { resolve } = createRequire(import.meta.url);
const pathOf = (name: string): string => join(import.meta.dirname, 'libraries', name);
const firstWords = (lines: string[] = []): string =>
  lines.map((line) => line.split(' ')[0]).join(' ');

for (const node of [process.execPath, ...otherNodeBinaries]) {
  const test = node === process.execPath ? slowTest : nightlyTest;
  const simulate = async (name: string, ...seeds: number[]): Promise<Outcome[]> => {
    const args = ['--import', 'tsx', pathOf('simulate.ts'), name, ...seeds.map(String)];
    return JSON.parse((await execa(node, args)).stdout);
  };

  test(`libraries and replaced functions behave as on the real ${node}`, async () => {
    const real = await execa(node, [pathOf('same-as-real.mjs'), temporaryFolder('libraries')]);
    expect(await simulate('same-as-real.mjs', 1)).toMatchObject([
      { lines: real.stdout.split('\n'), exits: ['exit code 0'], problems: [] },
    ]);
  });

  test(`the seed decides the salts, order and times of add-on jobs on ${node}`, async () => {
    const [first, again, other] = await simulate('hashes.mjs', 1, 1, 2);
    expect(first).toMatchObject({ lines: { length: 13 }, exits: ['exit code 3'], problems: [] });
    expect(again).toEqual(first);
    expect(firstWords(other?.lines)).not.toBe(firstWords(first?.lines));
    // The slow hash takes about 30 ms, and the others overtake it.
    expect(first?.lines.at(-1)).toMatch(/^0 [2-4]\d\b/);
  });

  nightlyTest(`an endless loop during an add-on job does not abort ${node}`, async () => {
    expect(await simulate('endless-exit.mjs', 1)).toMatchObject([{ exits: ['exit code 3'] }]);
  });

  test(`gRPC clients see a pause and a kill, and recover, on ${node}`, async () => {
    const [first, again] = await simulate('grpc.mjs', 1, 1);
    for (const lines of [first?.lines, first?.clients])
      expect(firstWords(lines)).toMatch(/OK DEADLINE_EXCEEDED.* OK UNAVAILABLE.* OK$/);
    expect(again).toEqual(first);
    expect(first).toMatchObject({ exits: [], problems: [] });
  });
}

describe('the imports of an add-on', () => {
  it.each([
    ['bcrypt', 'darwin-arm64/bcrypt.node'],
    ['bcrypt', 'darwin-x64/bcrypt.node'],
    ['bcrypt', 'linux-arm64/bcrypt.glibc.node'],
    ['bcrypt', 'linux-x64/bcrypt.musl.node'],
    ['argon2', 'darwin-arm64/argon2.armv8.glibc.node'],
    ['argon2', 'linux-arm64/argon2.armv8.glibc.node'],
    ['argon2', 'linux-x64/argon2.musl.node'],
  ])('show that %s only computes in %s', (name, build) => {
    const file = readFileSync(join(dirname(resolve(name)), 'prebuilds', build));
    expect(importedSymbols(file)).toContain('napi_queue_async_work');
    expect(findImpurity(importedSymbols(file))).toBeNull();
    expect(importedSymbols(file.subarray(0, 200))).toBeNull();
  });

  it.each([
    'open64',
    'time',
    'getrandom',
    'syscall',
    'dlsym',
    'uv_queue_work',
    'napi_create_threadsafe_function',
    '_ZNSt6chrono3_V212steady_clock3nowEv',
    '_ZNSt13random_device9_M_getvalEv',
  ])('must not include %s', (symbol) => {
    expect(findImpurity(['napi_throw', 'malloc', symbol])).toContain(`imports ${symbol},`);
  });
});

const addOnTest = tier === 'fast' ? slowTest : slowTest.runIf(isThere('cc', 'native add-ons'));

/** The refusals of a program that can load a package with an add-on that does I/O. */
async function refusalsOf(main: string, name: string, index: string) {
  const n1 = program(main);
  const folder = join(dirname(n1), 'node_modules', name);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'index.js'), index);
  writeFileSync(join(folder, 'loader.cjs'), `require('./level.node')`);
  const type = index.startsWith('import') ? 'module' : 'commonjs';
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ type, main: 'index.js' }));
  execFileSync('cc', ['-shared', '-fPIC', '-xc', '-', '-o', join(folder, 'level.node')], {
    input: 'int fsync(int); int save(int fd) { return fsync(fd); }',
  });
  return (await simulateServers({ n1 })).cluster.refusals.list();
}

addOnTest('an add-on that does I/O is refused with its package and a remedy', async () => {
  const index = `exports.open = () => require('./level.node')`;
  const refusals = await refusalsOf(`require('store').open()`, 'store', index);
  const error = startError('test', refusals, new Error('n1 exited'));
  expect(error).toBeInstanceOf(CapabilityError);
  expect(String(error)).toMatch(/imports fsync.*used by the package store; .*PostgreSQL/);
});

addOnTest.each([
  [`try { require('store') } catch {}`, 'store', `throw new Error('no build')`, false],
  [`import('store').catch(() => null)`, 'store', `throw new Error('no build')`, false],
  [`require('store'); try { require('none') } catch {}`, 'store', '', true],
  [`require('sqlite3')`, 'sqlite3', '', false],
])('only a fallback makes an add-on optional: %s', async (main, name, handler, isOptional) => {
  const index = `try { require('./level.node') } catch { ${handler} }`;
  const [first] = await refusalsOf(main, name, index);
  expect(first).toEqual({ text: expect.stringContaining(`the package ${name}`), isOptional });
});

const ESM = `import { createRequire } from 'module'; const require = createRequire(import.meta.url);`;

addOnTest.each([
  ['loads it at first use', `exports.open = () => require('./level.node')`, false],
  ['loads its loader at first use', `exports.open = () => require('./loader.cjs')`, false],
  ['is an ES module that needs it', `${ESM} require('./level.node')`, false],
  ['is an ES module with a fallback', `${ESM} try { require('./loader.cjs') } catch {}`, true],
])('decides whether an add-on is optional for a package that %s', async (_, index, isOptional) => {
  const main = `import('store').then((store) => store.open?.()).then(() => import('none')).catch(() => null)`;
  expect((await refusalsOf(main, 'store', index))[0]).toMatchObject({ isOptional });
});

slowTest('HTTP/2 works after V8 has optimised the calls of native bindings', async () => {
  const n1 = program(`const http2 = require('http2');
    http2.createServer((_, response) => response.end('5')).listen(3001, async () => {
      const session = http2.connect('http://127.0.0.1:3001');
      for (let call = 0; call < 3000; call++) for await (const _ of session.request());
      console.log('done');
      process.exit();
    });`);
  expect((await simulateServers({ n1 })).lines('n1')).toEqual(['done']);
});

slowTest('a TLS server is refused when a client sends data', async () => {
  const n1 = program(`require('https').createServer().listen(3000).unref();
    require('net').connect(3000).end('hello').resume()`);
  const { cluster } = await simulateServers({ n1 });
  expect(cluster.refusals.list()).toEqual([
    { text: expect.stringContaining('refused TLS; turn off TLS'), isOptional: false },
  ]);
});

slowTest('a line is kept if the program exits before its transport has loaded', async () => {
  const n1 = program(`const pino = require(${JSON.stringify(resolve('pino'))});
    pino({ transport: { target: 'pino/file' } }).error('no database');
    process.exit(1)`);
  expect((await simulateServers({ n1 })).lines('n1')).toEqual([
    expect.stringContaining('no database'),
  ]);
});
