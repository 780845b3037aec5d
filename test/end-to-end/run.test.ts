// The main job, once, through the built binary: start a cluster of real processes, inject faults,
// check the history, and store a run that can be checked again.

import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ordeal } from '../cli/support/ordeal.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

test('a cluster of processes survives a kill, and the stored run is checked again', async () => {
  const out = temporaryFolder('end-to-end');
  const command = 'run raft-kv --runtime process --nodes 3 --nemesis kill --time-limit 4s --seed 5';
  const { exitCode, stdout, stderr } = await ordeal([
    ...command.split(' '),
    '--json',
    '--out',
    out,
  ]);
  expect(exitCode, stdout + stderr).toBe(0);
  const { results } = JSON.parse(stdout);
  expect(results.verdict).toBe('valid');
  expect(results.operations.ok).toBeGreaterThan(0);
  expect(results.faults).toContainEqual(
    expect.objectContaining({
      kind: 'kill',
      evidence: expect.objectContaining({ effective: true }),
    }),
  );

  const directory = realpathSync(join(out, 'latest'));
  expect(existsSync(join(directory, 'history.jsonl'))).toBe(true);
  expect((await ordeal(['check', directory])).exitCode).toBe(0);
});

test('a planted bug is found in simulation, and the report names it', async () => {
  const out = temporaryFolder('end-to-end');
  const command = 'run raft-kv --runtime sim --bug stale-read --world calm --seed 1';
  const { exitCode, stdout, stderr } = await ordeal([...command.split(' '), '--out', out]);
  expect(exitCode, stderr).toBe(1);
  expect(stdout).toMatch(/^invalid /);
  expect(readFileSync(join(out, 'latest/report.html'), 'utf8')).toContain('stale-read');
});
