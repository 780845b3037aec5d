// The `store/` folder of `ordeal maelstrom test`, as scripts and `ordeal check` read it.

import {
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { writeStore } from '../../src/cli/maelstrom/store.ts';
import { parseEdn } from '../../src/history/import/edn.ts';
import { root } from '../support/imports.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { startOrdeal } from './support/ordeal.ts';

const folder = temporaryFolder('maelstrom-store');
const read = (...path: string[]) => readFileSync(join(...path), 'utf8');

/** Runs a node with these handlers for a second, in a new working directory. */
async function run(name: string, handlers: string, flags: string) {
  const cwd = join(folder, name);
  mkdirSync(cwd);
  const library = join(root, 'examples/maelstrom/node.mjs');
  const text = `#!/usr/bin/env node\nimport { serve } from '${library}';\nconsole.error('up');\nlet n = 0;\nserve({ ${handlers} });\n`;
  writeFileSync(join(cwd, 'node.mjs'), text, { mode: 0o755 });
  const words = `maelstrom test --bin node.mjs --node-count 1 --time-limit 1 --rate 50 --json ${flags}`;
  const document = JSON.parse((await startOrdeal(words.split(' '), {}, cwd)).stdout);
  const checked = JSON.parse((await startOrdeal(['check', 'store', '--json'], {}, cwd)).stdout);
  const store = join(cwd, 'store');
  const [edn] = parseEdn(read(store, 'latest/results.edn'));
  const outcome = { ...document, directory: join(cwd, document.directory) };
  return { outcome, store, edn, checked: checked.tests };
}

it('holds the results, history and logs, and spares what is already there', async () => {
  const { outcome, store, edn, checked } = await run(
    'valid',
    'echo: ({ echo }) => ({ echo })',
    '-w echo',
  );
  const { invoked } = outcome.results.operations;
  const sent = 2 * invoked + 2;
  expect(outcome.results).toMatchObject({ availability: 1, messages: { all: { sent } } });
  expect(edn).toMatchObject({
    'valid?': true,
    stats: { count: invoked, 'by-f': { echo: { 'valid?': true, 'ok-count': invoked } } },
    availability: { 'valid?': true, 'ok-fraction': 1 },
    net: { all: { 'msg-count': sent, 'msgs-per-op': sent / invoked }, servers: { 'msg-count': 0 } },
    workload: { 'valid?': true },
  });
  expect(read(store, 'latest/node-logs/n0.log')).toBe('up\n');
  expect(parseEdn(read(store, 'latest/history.edn'))).toHaveLength(2 * invoked);
  expect(checked).toMatchObject([{ verdict: 'valid', agrees: true }]);
  const first = readlinkSync(join(store, 'latest'));
  expect(first).toMatch(/^echo\/\d{8}T\d{6}\.\d{3}Z$/);

  // The same timestamp again: a new folder, and the old one stays.
  writeFileSync(join(store, first, 'results.edn'), 'mine');
  const second = writeStore(store, 'echo', outcome).folder;
  expect(read(store, first, 'results.edn')).toBe('mine');
  for (const link of ['latest', 'current']) {
    expect(join(store, readlinkSync(join(store, link)))).toBe(second);
  }
  expect(join(store, 'echo', readlinkSync(join(store, 'echo/latest')))).toBe(second);

  const other = join(folder, 'other');
  mkdirSync(join(other, 'latest'), { recursive: true });
  writeFileSync(join(other, 'current'), 'mine');
  symlinkSync('latest', join(other, 'kafka'));
  expect(writeStore(other, 'echo', outcome).blockedLinks).toEqual([
    join(other, 'current'),
    join(other, 'latest'),
  ]);
  expect(() => writeStore(other, 'kafka', outcome)).toThrow('expected a directory');
  expect(() => writeStore(join(other, 'current'), 'echo', outcome)).toThrow('expected a directory');
  expect([read(other, 'current'), readdirSync(join(other, 'latest'))]).toEqual(['mine', []]);
});

it('keeps a violation whose value looks like a status', async () => {
  const { checked } = await run('status', "echo: () => ({ echo: 'ok' })", '-w echo');
  expect(checked).toMatchObject([{ verdict: 'invalid', agrees: true }]);
});

it('keeps a verdict that comes from --availability', async () => {
  const echo = "echo: ({ echo }) => n++ === 0 ? { type: 'error', code: 11 } : { echo }";
  const { edn, checked } = await run('unavailable', echo, '-w echo --availability total');
  expect(edn).toMatchObject({
    'valid?': false,
    availability: { 'valid?': false },
    workload: { 'valid?': true },
  });
  expect(checked).toMatchObject([{ verdict: 'invalid', agrees: true }]);
});

it('keeps a reason for unknown that the history does not show', async () => {
  const generate = "generate: () => console.log('debug') ?? { id: n++ }";
  const { edn, checked } = await run('noisy', generate, '-w unique-ids');
  expect(edn).toMatchObject({
    'valid?': 'unknown',
    ordeal: { doubts: [{ code: 'node-misspoke' }] },
  });
  expect(checked).toMatchObject([{ verdict: 'unknown', agrees: true }]);
});
