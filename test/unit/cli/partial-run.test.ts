// A run whose harness was killed has what was written until then, and gets its verdict from
// `check`.

import { appendFileSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createRunDirectory } from '../../../src/run/stored/stored-run.ts';
import { simulate } from '../../support/bundled.ts';
import { runCommand } from '../../support/command-line.ts';
import { raftKvSpec } from '../../support/run-spec.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const out = temporaryFolder('partial');

it('a run that was killed gets its verdict from check, and can be explained then', async () => {
  const directory = createRunDirectory(out, 'raft-kv', '2026-01-01T00:00:00.000Z', 3);
  await simulate(raftKvSpec({ timeLimitMs: 5_000, seed: 3, nodes: 3, bugs: ['stale-read'] }), {
    directory,
  });
  const expected = JSON.parse(readFileSync(join(directory, 'results.json'), 'utf8'));
  rmSync(join(directory, 'results.json'));
  appendFileSync(join(directory, 'history.jsonl'), '{"index":');
  const check = () => runCommand(['check', directory]);

  // This process is the harness of that run, and still runs.
  await check();
  expect((await runCommand(['explain', directory])).failure?.message).toContain('has no verdict');

  const path = join(directory, 'test.json');
  const test = JSON.parse(readFileSync(path, 'utf8'));
  writeFileSync(path, JSON.stringify({ ...test, owner: test.owner.replace(/\d+(?=\/\d*$)/, '1') }));
  expect((await check()).text).toContain(
    'the run had no verdict; storing this result with the run',
  );
  const { verdict, checkers } = JSON.parse(readFileSync(join(directory, 'results.json'), 'utf8'));
  expect([verdict, checkers.linearizable]).toEqual(['invalid', expected.checkers.linearizable]);
  expect((await runCommand(['explain', directory])).failure).toBeNull();
  expect((await check()).text).not.toContain('had no verdict');
});

it('a run that was killed before it wrote anything is listed, and can be removed', async () => {
  const directory = createRunDirectory(out, 'raft-kv', '2026-01-02T00:00:00.000Z', 4);
  const damaged = ['runs', '--verdict', 'damaged', '--out', out];
  expect((await runCommand(damaged)).text).toContain(
    'damaged  raft-kv/2026-01-02T000000.000Z-4  test.json is missing',
  );
  await runCommand([...damaged, '--prune']);
  expect(existsSync(directory)).toBe(false);
});
