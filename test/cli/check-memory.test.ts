// A history that does not fit in memory gives `unknown`, and other files keep their verdicts.

import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { execa } from 'execa';
import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { nightlyTest } from '../support/tiers.ts';
import { entry, ordeal } from './support/ordeal.ts';

const folder = temporaryFolder('check-memory');
const SMALL_HEAP = { NODE_OPTIONS: '--max-old-space-size=64' };
const HEAP_REASON = /out of memory: .* heap limit of \d+ MiB; .*--max-old-space-size=\d+/;

function file(name: string, content: string | Buffer): string {
  const path = join(folder, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
  return path;
}

const operation = (f: string, value: string): string =>
  ['invoke', 'ok']
    .map((type) => `{"type":"${type}","process":0,"f":"${f}","value":${value}}\n`)
    .join('');

// 12 MB of text, which takes more than 100 MB as objects.
const hugeText = Array.from({ length: 200 }, (_, i) =>
  operation('write', `[${'{},'.repeat(10_000)}${i}]`),
).join('');
const staleText = `${operation('write', '1')}${operation('read', 'null')}`;
const huge = file('huge.jsonl', hugeText);
const compressed = file('huge.jsonl.gz', gzipSync(hugeText));
const stale = file('stale.jsonl', staleText);

describe.each(['--model', '--workload'])('%s register', (flag) => {
  const check = ['check', flag, 'register'];

  it('reports the heap limit, and still checks the next file', async () => {
    const { exitCode, stdout, stderr } = await ordeal(
      [...check, huge, stale, '--json'],
      SMALL_HEAP,
    );
    expect(JSON.parse(stdout).files).toMatchObject([
      { file: huge, verdict: 'unknown', exitCode: 2 },
      { file: stale, verdict: 'invalid' },
    ]);
    expect(stdout).toMatch(HEAP_REASON);
    expect(stderr).not.toMatch(/FATAL/);
    expect(exitCode).toBe(1);
  });

  it('protects the check of a pipe from the shell', async () => {
    const script = `"$@" <(cat ${huge}) <(cat ${stale}) --memory 8MiB`;
    const words = ['-c', script, 'bash', process.execPath, ...entry, ...check];
    const { stdout } = await execa('bash', words, { reject: false });
    expect(stdout).toMatch(/^unknown .*out of memory.*^invalid /ms);
  });

  it('applies --memory to a compressed file and to standard input', async () => {
    const words = [...entry, ...check, compressed, '-', '--memory', '8MiB'];
    const { exitCode, stdout } = await execa(process.execPath, words, {
      inputFile: compressed,
      reject: false,
    });
    expect(stdout.match(/unknown.*exceeded --memory 8MiB; raise or omit --memory/g)).toHaveLength(
      2,
    );
    expect(exitCode).toBe(2);
  });

  it('prints the same result or error from a child process', async () => {
    for (const [path, exitCode] of [
      [stale, 1],
      [file('broken.edn', '[0 :invoke :read'), 254],
    ] as const) {
      const words = [...check, path, '--explain'];
      const [direct, isolated] = await Promise.all([ordeal(words), ordeal(words, SMALL_HEAP)]);
      expect(isolated).toMatchObject({ exitCode, stdout: direct.stdout });
      expect(isolated.stderr).toContain(direct.stderr);
    }
  });
});

nightlyTest('reports a search that fills the heap', async () => {
  const line = (client: number, f: string, arg: unknown, ret: unknown, call: number): string =>
    `${JSON.stringify({ client, f, arg, ret, call, return: call + 1 })}\n`;
  const item = (i: number): string => `${i % 11}`.repeat(2000);
  const clients = Array.from({ length: 12 }, (_, i) => i);
  const lines = [
    ...clients.map((i) => line(i, 'enqueue', item(i), null, 0)),
    ...clients.map((i) => line(i, 'dequeue', null, item(11 - i), 2 + 2 * i)),
  ];
  const path = file('search.jsonl', lines.join(''));
  const { exitCode, stdout } = await ordeal(['check', '--model', 'queue', path], SMALL_HEAP);
  expect(stdout).toMatch(HEAP_REASON);
  expect(exitCode).toBe(2);
});

it('gives one unknown row in the table of a store', async () => {
  file('store/register/1/history.edn', hugeText);
  file('store/register/2/history.edn', staleText);
  const { stdout } = await ordeal(['check', join(folder, 'store'), '--memory', '8MiB', '--json']);
  expect(JSON.parse(stdout).tests).toMatchObject([
    { verdict: 'unknown', detail: expect.stringContaining('--memory 8MiB') },
    { verdict: 'invalid' },
  ]);
});

it('ends the child process on Ctrl-C', async () => {
  const words = [...entry, 'check', '--model', 'register', stale, '-'];
  const command = execa(process.execPath, words, { env: SMALL_HEAP, reject: false });
  await once(command.stdout, 'data');
  command.kill('SIGINT');
  // The child shares stdout, so this also waits for the child to end.
  const { exitCode, stderr } = await command;
  expect(stderr).toContain('interrupted after 1 of 2 files');
  expect(exitCode).toBe(130);
});
