// Hunts and interrupted searches from the command line.

import { existsSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { root } from '../support/imports.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { nightlyTest } from '../support/tiers.ts';
import { ordeal, startOrdeal } from './support/ordeal.ts';

const folder = temporaryFolder('cli');
const inFolder = ['--out', folder];

describe('a hunt', () => {
  it('keeps a run that fails, and names the command that repeats it', async () => {
    const words = ['hunt', 'raft-kv', '--bug', 'stale-read', '--seed', '1', '--bail'];
    const { exitCode, stdout, stderr } = await ordeal([...words, ...inFolder]);
    expect(exitCode, stderr).toBe(1);
    const [, repeat = ''] = /^ {2}Repeat {2}npx --no ordeal (replay .*)$/m.exec(stdout) ?? [];
    const replayed = await ordeal([...repeat.split(' '), '--json', ...inFolder]);
    expect(JSON.parse(replayed.stdout).comparison).toMatchObject({ same: true });
  });
});

it('a hunt goes on from the corpus of the last one, and says what it left out', async () => {
  const corpus = temporaryFolder('corpus');
  const hunt = ['hunt', 'raft-kv', '--time', '2s', '--corpus', corpus, ...inFolder];
  const first = await ordeal([...hunt, '--seed', '1', '--json']);
  const { written } = JSON.parse(first.stdout).corpus;
  expect(written).toBeGreaterThan(0);
  writeFileSync(join(corpus, 'raft-kv/damaged.json'), '{');
  const second = await ordeal([...hunt, '--seed', '1000']);
  expect(second.stdout, second.stderr).toMatch(
    new RegExp(`: ${written} read, \\d+ added; 1 skipped \\(corrupt\\)`),
  );
  const other = await ordeal([...hunt, '--nodes', '3', '--json']);
  expect(JSON.parse(other.stdout).corpus).toMatchObject({ read: 0, damaged: 1 });
});

nightlyTest('a hunt in a system without moments and invariants says what it lacks', async () => {
  const config = join(root, 'examples/my-raft/ordeal.config.ts');
  const words = ['hunt', 'my-raft', '--config', config, '--bug', 'stale-reads', '--bail'];
  const { exitCode, stderr } = await ordeal([...words, '--seed', '1', ...inFolder]);
  expect(exitCode, stderr).toBe(1);
  expect(stderr).toContain(
    'note   my-raft declares no moments (triggers): faults are injected at random times',
  );
  expect(stderr).toContain('declares no invariants: only the client history is checked');
});

describe('an interrupted search', () => {
  const hunt = ['hunt', 'raft-kv', '--bug', 'stale-read', '--seed', '1', '--json', ...inFolder];

  /** Interrupted once it has told that some runs were not valid. */
  async function interrupted(words: readonly string[]) {
    const child = startOrdeal(words);
    child.stderr.on('data', (text: Buffer) => {
      if (/: [1-9]\d* not valid/.test(`${text}`)) child.kill('SIGINT');
    });
    return child;
  }

  nightlyTest('keeps and tells what it had found', async () => {
    const { exitCode, stdout, stderr } = await interrupted(hunt);
    expect(stderr).toContain('interrupted: saving the results so far');
    expect(exitCode, stderr).toBe(1);
    const { isInterrupted, groups, stored } = JSON.parse(stdout);
    expect(isInterrupted).toBe(true);
    expect(groups[0].verdict).toBe('invalid');
    expect(existsSync(join(realpathSync(stored[0].directory), 'test.json'))).toBe(true);
  });

  it('exits 130 where nothing was wrong', async () => {
    const words = ['run', 'raft-kv', '--runtime', 'sim', '--nemesis', 'none', '--seeds', '100000'];
    const child = startOrdeal([...words, '--seed', '1', ...inFolder]);
    child.stderr.on('data', (text: Buffer) => {
      if (/^seeds +[1-9]/m.test(`${text}`)) child.kill('SIGINT');
    });
    const { exitCode, stdout, stderr } = await child;
    expect(exitCode, stderr).toBe(130);
    expect(stdout).toMatch(/^unknown {2}(\d+) of \1 seeds? of raft-kv valid/);
    expect(stdout).toMatch(/ simulated seconds in .*, interrupted /);
  });
});
