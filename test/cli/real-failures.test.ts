// A failure on local processes, repeated and cut down: how often it comes back is counted.

import { readdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { nightlyTest } from '../support/tiers.ts';
import { ordeal, startOrdeal } from './support/ordeal.ts';
import { processesNaming } from './support/processes.ts';

const folder = temporaryFolder('cli');
const inFolder = ['--out', folder];
const SIGNATURE = 'mutex/mutual-exclusion';

/** They have no part in the failure. */
const faults = [
  { id: 'f1', kind: 'pause', at: 100, until: 400, targets: { select: 'nodes', nodes: ['n1'] } },
  { id: 'f2', kind: 'kill', at: 500, until: 800, targets: { select: 'nodes', nodes: ['n2'] } },
];

/** A run in which two clients hold a lock at one time, as nearly always with this bug. */
let failing = '';
beforeAll(async () => {
  const plan = join(folder, 'plan.json');
  writeFileSync(plan, JSON.stringify(faults));
  const load = ['--time-limit', '1s', '--concurrency', '2', '--keys', '1', '--plan', plan];
  const bug = ['--bug', 'grant-both', '--seed', '1'];
  const { exitCode, stdout, stderr } = await ordeal([
    ...['run', 'lock-server', '--runtime', 'process', ...load, ...bug, '--json', ...inFolder],
  ]);
  expect(exitCode, stderr).toBe(1);
  failing = realpathSync(JSON.parse(stdout).directory);
});

const runs = (): readonly string[] => readdirSync(join(folder, 'lock-server'));

const read = (directory: string, file: string) =>
  JSON.parse(readFileSync(join(directory, file), 'utf8'));

describe('replay --times', () => {
  it('says how often the run failed, how often in the same way, and where the runs are', async () => {
    const { exitCode, stdout, stderr } = await ordeal([
      ...['replay', failing, '--times', '3', '--json', ...inFolder],
    ]);
    expect(exitCode, stderr).toBe(1);
    expect(stderr).toMatch(/^3 of 3 {2}/m);
    const { runs: made, ...summary } = JSON.parse(stdout);
    const verdicts = made.map(({ verdict }: { verdict: string }) => verdict);
    const failed = verdicts.filter((verdict: string) => verdict === 'invalid').length;
    expect(summary).toMatchObject({ exact: false, signature: SIGNATURE, times: 3, failed });
    expect(summary.same).toBeGreaterThan(0);
    const folders = made.map(({ directory }: { directory: string }) => realpathSync(directory));
    expect(new Set([failing, ...folders]).size).toBe(4);
    for (const [place, directory] of folders.entries()) {
      expect(read(directory, 'results.json').verdict).toBe(verdicts[place]);
      expect(read(directory, 'plan.json')).toEqual(read(failing, 'plan.json'));
    }
  });

  it('by Ctrl-C ends after the runs that there are, and tells of them', async () => {
    const child = startOrdeal(['replay', failing, '--times', '50', ...inFolder]);
    let shown = '';
    child.stderr.on('data', (chunk) => {
      const before = shown;
      shown += String(chunk);
      if (!before.includes('1 of 50') && shown.includes('1 of 50')) child.kill('SIGINT');
    });
    const { exitCode, stdout } = await child;
    const [, verdict, runs = ''] = /^(\w+) +[01] of (\d) runs? failed \(95 %: /.exec(stdout) ?? [];
    expect(stdout).toMatch(/^ {2}interrupted after \d+ of 50 runs$/m);
    expect(stdout.split('\n')).toHaveLength(3 + Number(runs));
    expect(exitCode).toBe(verdict === 'invalid' ? 1 : 130);
    expect(processesNaming(folder, undefined)).toEqual([]);
  });
});

describe('shrink', () => {
  // About ten runs, which take a while on a busy machine.
  const patience = { timeout: 600_000 };

  nightlyTest(
    'leaves out the faults that have no part in it, and says how often the rest fails',
    patience,
    async () => {
      const before = runs();
      const { exitCode, stdout, stderr } = await ordeal(['shrink', failing, '--json', ...inFolder]);
      expect(exitCode, stderr).toBe(1);
      expect(stderr).toMatch(/^kept +fails 3 of \d .*, 0 faults, 1s, 2 clients, 1 key$/m);
      const report = JSON.parse(stdout);
      expect(report).toMatchObject({ signature: SIGNATURE, before: { faults: 2 } });
      expect(report.after).toMatchObject({ faults: 0, timeLimitMs: 1_000 });
      expect(report.after.failed).toBeGreaterThan(0);

      const kept = realpathSync(report.directory);
      expect(runs().filter((name) => !before.includes(name))).toEqual([basename(kept)]);
      expect(realpathSync(join(folder, 'latest'))).toBe(kept);
      expect(read(kept, 'shrunk.json')).toMatchObject({ shrunkFrom: failing, after: report.after });
      expect(read(kept, 'results.json').verdict).toBe('invalid');
      expect(read(kept, 'recurrence.json')).toMatchObject([
        { source: 'shrink', hits: report.after.failed, of: report.after.runs },
      ]);
      expect(read(kept, 'plan.json')).toEqual([]);
      const replayed = await ordeal(['replay', kept, ...inFolder]);
      expect(replayed.stdout).toMatch(/^Replay {2}of /m);
    },
  );

  it('by Ctrl-C keeps the smallest run so far, and exits 130', async () => {
    const before = runs();
    const child = startOrdeal(['shrink', failing, ...inFolder]);
    child.stderr.on('data', (chunk) => {
      if (!child.nodeChildProcess.killed && /^kept /m.test(String(chunk))) child.kill('SIGINT');
    });
    const { exitCode, stdout, stderr } = await child;
    expect(exitCode, stderr).toBe(130);
    expect(stderr).toContain('interrupted: keeping the smallest run so far');
    expect(stdout).toMatch(/^invalid {2}mutex\/mutual-exclusion\n/);
    expect(stdout).toMatch(/^ {2}before .*2 faults.*\n {2}after {3}fails \d of \d /m);
    expect(stdout).toMatch(/\nVerify {2}.*ordeal verify \S+\s*$/);
    const [kept = '', ...more] = runs().filter((name) => !before.includes(name));
    expect(more).toEqual([]);
    const { shrunkFrom } = read(join(folder, 'lock-server', kept), 'shrunk.json');
    expect(shrunkFrom).toBe(failing);
    expect(processesNaming(folder, undefined)).toEqual([]);
  });

  it.each([
    [['--attempts', '2'], /^error: --attempts does not apply to a run on process$/m],
    [['--id', 'other'], /has no finding with the id "other"\nhint: valid values of --id: \w/],
    [['--budget', '1s'], /^error: --budget: the run takes longer than 1s$/m],
  ])('with %j exits 254 and runs nothing', async (words, message) => {
    const before = runs();
    const { exitCode, stdout, stderr } = await ordeal(['shrink', failing, ...words, ...inFolder]);
    expect({ exitCode, stdout }).toEqual({ exitCode: 254, stdout: '' });
    expect(stderr).toMatch(message);
    expect(runs()).toEqual(before);
  });
});
