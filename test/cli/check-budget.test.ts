// `--budget` bounds the whole of `ordeal check`. The slow work here never ends by itself.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { root } from '../support/imports.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { nightlyTest } from '../support/tiers.ts';
import { ordeal } from './support/ordeal.ts';

const folder = temporaryFolder('budget');
const stale = join(root, 'examples/histories/stale-read.jsonl');
const pipe = join(folder, 'pipe');
execFileSync('mkfifo', [pipe]);

it('ends while the input stalls, and reports every unchecked file', async () => {
  const { exitCode, stdout } = await ordeal(['check', pipe, stale, '--budget', '300ms']);
  expect(exitCode).toBe(2);
  expect(stdout).toMatch(/^unknown .*budget ran out.*\nunknown .*before the check started/);
});

it('ends as soon as the check does', async () => {
  const { exitCode } = await ordeal(['check', stale, '--budget', '24h']);
  expect(exitCode).toBe(1);
});

it('leaves no process waiting for input when the command is killed', async () => {
  const args = [join(root, 'bin/ordeal.mjs'), 'check', pipe, '--budget', '24h'];
  const command = spawn(process.execPath, args);
  const writer = await open(pipe, 'w');
  onTestFinished(() => writer.close());
  // This exceeds the pipe's buffer, so the child is reading when the write returns.
  await writer.writeFile('\n'.repeat(2 ** 17));
  command.kill('SIGKILL');
  // The child shares standard output, which closes only when both processes have ended.
  expect(await once(command, 'close')).toEqual([null, 'SIGKILL']);
});

nightlyTest(
  'leaves time for the files after a stalled one',
  async () => {
    const { exitCode, stdout } = await ordeal([
      'check',
      pipe,
      stale,
      stale,
      stale,
      '--model',
      'register',
      '--budget',
      '30s',
    ]);
    expect(exitCode).toBe(1);
    expect(stdout).toMatch(/^unknown .*while reading the history.*\ninvalid /);
  },
  90_000,
);

const STUCK_WORKLOAD = `
  const anomalies = Array(20_000).fill().map(() => ({ kind: 'bug', summary: 'A bug.', ops: [1] }));
  const checkers = [
    { name: 'quick', promise: 'no bugs', check: () => ({ verdict: 'invalid', anomalies }) },
    { name: 'stuck', promise: 'nothing', check() { for (;;); } },
  ];
  const read = { summary: 'reads', key: true, takes: null, gives: 'a value' };
  const generator = { next: () => ({ kind: 'done' }), update: () => generator };
  const create = () => ({ generator, final: null, checkers, required: [] });
  const node = () => ({ run: { kind: 'command', path: 'true' }, ports: { client: 80 } });
  export default {
    systems: [{ name: 'unused', node, workloads: ['stuck'], client: () => ({}) }],
    workloads: [{ name: 'stuck', summary: 'hangs', promise: 'no bugs', operations: { read }, create }],
  };
`;

nightlyTest(
  'keeps the violation of a stored run whose next checker is killed',
  async () => {
    const run = await ordeal([
      ...'run raft-kv --runtime sim --seed 1 --nemesis none --json'.split(' '),
      '--out',
      folder,
    ]);
    const { directory } = JSON.parse(run.stdout);
    const [test, config] = [join(directory, 'test.json'), join(folder, 'ordeal.config.ts')];
    writeFileSync(test, readFileSync(test, 'utf8').replaceAll('"register"', '"stuck"'));
    writeFileSync(config, STUCK_WORKLOAD);
    const { exitCode, stdout, stderr } = await ordeal([
      'check',
      directory,
      '--config',
      config,
      '--budget',
      '30s',
    ]);
    expect(exitCode, stderr).toBe(1);
    expect(stdout).toMatch(/^invalid .*bug: A bug/);
  },
  120_000,
);
