// The commands that start other processes, on runs that the releases stored. The other commands are
// tested in test/unit/compatibility.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { ordealIn } from '../sensitivity/run-project.ts';
import { nightlyRows, nightlyTest } from '../support/tiers.ts';
import { readJson, unpack } from '../unit/compatibility/released.ts';

afterEach(() => vi.unstubAllEnvs());

describe.each(['stored-1eb1e10', 'stored-1362ddd'])('%s', (name) => {
  it('replay repeats the run of processes with its stored plan', async () => {
    const { ordeal, runs } = unpack(name);
    const { directory } = runs.find(({ test }) => test.spec.runtime === 'process');
    const { json, stderr } = await ordeal('replay', directory, '--json');
    expect(stderr).toContain('made by another build, Ordeal 0.1.0');
    expect(json).toMatchObject({
      exitCode: 0,
      verdictBefore: 'valid',
      otherBuild: { version: '0.1.0', commit: null },
      spec: { runtime: 'process', plan: readJson(directory, 'plan.json') },
    });
  });

  it('open writes the missing report of the latest run', async () => {
    vi.stubEnv('ORDEAL_OPENER', 'true');
    const { ordeal, out } = unpack(name);
    const report = join(out, 'latest/report.html');
    expect(existsSync(report)).toBe(false);
    expect(await ordeal('open', 'latest')).toMatchObject({ exitCode: 0, stderr: '' });
    expect(existsSync(report)).toBe(true);
  });
});

// These commands read the known file and the regression tests of the working directory.
describe('stored-f3d970f', () => {
  async function jsonOf(folder: string, command: string) {
    const { stdout, stderr } = await ordealIn(folder, `${command} --json`);
    expect(stdout, stderr).toContain('"exitCode"');
    return JSON.parse(stdout);
  }

  it.each([
    ['sweep-interrupted', '--rate 5', 2],
    ...nightlyRows(
      ['sweep-scenarios', '--rate 5', 2],
      ['sweep-accepted', '--rate 40 --bug stale-read --invariants off', 0],
    ),
  ])('resumes %s, and keeps its results', async (name, flags, exitCode) => {
    const { folder, printed } = unpack('stored-f3d970f');
    const { directory, results } = printed(name);
    const { passed, violated } = results.counts;
    const command = `sweep raft-kv --nodes 3 ${flags} --resume ${directory} --budget 1ms`;
    const json = await jsonOf(folder, command);
    expect(json).toMatchObject({ exitCode, results: { counts: { passed, violated } } });
    expect(json.results.runs.slice(0, results.runs.length)).toMatchObject(results.runs);
  });

  nightlyTest('resumes a shard of its campaign', async () => {
    const { folder, printed } = unpack('stored-f3d970f');
    const json = await jsonOf(folder, 'campaign small.yaml --shard 2/2 --resume');
    const cells = printed('shard2').cells.map(({ repeat: _, keptFrom: _version, ...cell }) => cell);
    expect(json).toMatchObject({ exitCode: 0, cells });
  });

  nightlyTest.each([
    ['none', 0],
    ['stale-read', 1],
  ])('verifies its regression test with --bug %s', async (bug, exitCode) => {
    const command = `verify raft-kv-lost-write-or-stale-read-02d82e --save off --bug ${bug}`;
    expect(await jsonOf(unpack('stored-f3d970f').folder, command)).toMatchObject({ exitCode });
  });
});
