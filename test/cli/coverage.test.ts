// What was tried, from the command line: searches, campaigns and single runs together.

import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import type { Overview } from '../../src/coverage/overview.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { ordeal } from './support/ordeal.ts';

const folder = temporaryFolder('cli-coverage');
const inFolder = ['--out', folder];
const common = ['--runtime', 'sim', '--seed', '1', '--json', ...inFolder];

/** What the search itself said. */
let searched: Overview;
beforeAll(async () => {
  const failing = ['--bug', 'stale-read', '--world', 'calm', '--seeds', '3'];
  const { exitCode, stdout, stderr } = await ordeal(['run', 'raft-kv', ...failing, ...common]);
  expect(exitCode, stderr).toBe(1);
  searched = JSON.parse(stdout).coverage;
  const single = await ordeal(['run', 'two-phase-commit', '--time-limit', '3s', ...common]);
  expect(JSON.parse(single.stdout)).toHaveProperty('results.reached');
});

async function coverage(...words: readonly string[]) {
  const { exitCode, stdout, stderr } = await ordeal(['coverage', ...words, ...inFolder]);
  return { exitCode, stdout, stderr };
}

describe('coverage', () => {
  it('counts every run of a search once, whether or not it is stored', async () => {
    const { exitCode, stdout } = await coverage('--json');
    expect(exitCode).toBe(0);
    const { systems } = JSON.parse(stdout) as { systems: (Overview & { system: string })[] };
    expect(systems.map(({ system, runs }) => [system, runs])).toEqual([
      ['raft-kv', 3],
      ['two-phase-commit', 1],
    ]);
    expect(systems[0]).toEqual({ system: 'raft-kv', ...searched, code: null });
  });

  it('says first what was never reached', async () => {
    const { stdout } = await coverage(join(folder, 'searches'));
    expect(stdout).toMatch(/^raft-kv {2}3 runs\n\n {2}Never reached\n/);
    expect(stdout).toMatch(/^ {4}faults +.*pause/m);
    expect(stdout).toMatch(/too\s+few\s+runs\s+to\s+estimate\s+\(3\s+runs\)/);
  });

  it('leaves out a run that is damaged, and says so', async () => {
    const damaged = join(folder, 'raft-kv', 'damaged');
    mkdirSync(damaged, { recursive: true });
    writeFileSync(join(damaged, 'test.json'), '{');
    const all = await coverage();
    expect(all.exitCode).toBe(0);
    expect(all.stderr).toMatch(/skipped: .*damaged.test\.json cannot be read/);
    const alone = await coverage(damaged);
    expect(alone.exitCode).toBe(254);
    expect(alone.stderr).toMatch(/damaged.test\.json cannot be read/);
  });

  it('refuses a folder without runs, and a name that no run has', async () => {
    const empty = join(folder, 'empty');
    mkdirSync(empty);
    const { exitCode, stderr } = await coverage(empty);
    expect([exitCode, stderr]).toEqual([254, expect.stringMatching(/contains no runs, campaigns/)]);
    const nothing = await ordeal(['coverage', '--out', empty]);
    expect([nothing.exitCode, nothing.stderr]).toEqual([exitCode, stderr]);
    expect((await coverage('nobody')).stderr).toContain('no stored run named "nobody"');
    expect(readdirSync(folder)).toContain('searches');
  });
});
