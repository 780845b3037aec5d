// An imitated Mac without an engine, where processes cannot be paused.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { expectCorrectRun } from '../support/correct-run.ts';
import { root } from '../support/imports.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { nightlyTest } from '../support/tiers.ts';
import { imitatedMac } from '../support/without-tools.ts';
import { ordeal } from './support/ordeal.ts';

const NOTE = 'leaving out the default nemesis pause: cannot verify';
const out = temporaryFolder('mac');
const onMac = (command, ...more) =>
  ordeal([...command.split(' '), ...more, '--out', out], imitatedMac());

it('runs without the default pause, and says so', async () => {
  const { exitCode, stdout, stderr } = await onMac(
    'run raft-kv --nodes 3 --time-limit 4s --seed 5 --json',
  );
  expect(stderr).toContain(NOTE);
  expectCorrectRun({ exitCode, stdout, stderr }, out);
  expect(stdout).toContain('--nemesis partition,kill,clock ');
});

it.each([
  ['run raft-kv --nemesis pause --seed 1', 'cannot verify that a process is paused'],
  ['run etcd --finding stale-reads', 'darwin has no network namespaces'],
])('refuses %s', async (command, reason) => {
  expect(await onMac(command)).toMatchObject({
    exitCode: 254,
    stderr: expect.stringContaining(reason),
  });
});

it('a campaign leaves out pause only where it is a default', async () => {
  const file = join(out, 'campaign.yaml');
  const matrix = {
    systems: 'raft-kv',
    workloads: 'register',
    runtimes: 'process',
    seeds: 5,
    nodes: 3,
    timeLimit: '3s',
  };
  writeFileSync(
    file,
    JSON.stringify({ name: 'mac', matrix, include: [{ ...matrix, nemeses: 'pause' }] }),
  );
  const { stdout, stderr } = await onMac('campaign --json --retries 0', file);
  expect(stderr).toContain(`raft-kv on process: ${NOTE}`);
  expect(JSON.parse(stdout).cells).toMatchObject([
    {
      nemesis: ['partition', 'kill'],
      repeat: expect.stringContaining('--nemesis partition,kill '),
    },
    { nemesis: ['pause'], text: expect.stringContaining('cannot verify') },
  ]);
});

nightlyTest('the library warns of the missing pause', async () => {
  const request = { system: 'raft-kv', runtime: 'process', timeLimitMs: 4_000, seed: 5, out };
  const script = `import { run } from 'ordeal'; await run(${JSON.stringify(request)});`;
  const { stderr } = await execa(process.execPath, ['--input-type=module', '-e', script], {
    cwd: root,
    env: imitatedMac(),
  });
  expect(stderr).toContain(`OrdealWarning: ${NOTE}`);
});
