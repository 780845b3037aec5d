// Storage faults on a real server, from the config file to the verdict, and after crashes.

import { execa } from 'execa';
import { beforeAll, expect, it } from 'vitest';
import { entry } from '../cli/support/ordeal.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { nightlyRows, nightlyTest } from '../support/tiers.ts';
import { describeWithEngine, engine } from './support/engine.ts';
import { crashRun, createStoreProject } from './support/storage.ts';

const POWER = ['power', { unsynced: 'lost' }];

function wordsFor(runtime, faults) {
  const plan = faults.map(([kind, params], index) => ({
    ...{ id: `f${index + 1}`, kind, params, targets: { select: 'all' } },
    ...{ at: 1_000 + 2_500 * index, until: 2_000 + 2_500 * index },
  }));
  const limit = `${2_500 * faults.length}ms`;
  return [
    'run',
    '--json',
    '--runtime',
    runtime,
    '--time-limit',
    limit,
    '--plan',
    JSON.stringify(plan),
  ];
}

describeWithEngine('storage faults on a server', () => {
  let project = null;
  const run = async (runtime, mode, ...faults) => {
    const { stdout, stderr } = await project.ordeal(wordsFor(runtime, faults), mode);
    expect(stdout, stderr).toContain('"results"');
    return JSON.parse(stdout).results;
  };
  const runWithin = (prefix, env = {}) =>
    execa(
      prefix[0],
      [...prefix.slice(1), process.execPath, ...entry, ...wordsFor('process', [POWER])],
      {
        ...{ cwd: project.folder, env: { MODE: 'unsynced', ...env }, reject: false },
      },
    );

  beforeAll(async () => {
    project = await createStoreProject(engine(), temporaryFolder('storage'));
  });

  it('lose unsynced writes, and name the file', async () => {
    const { checkers, faults } = await run('docker', 'unsynced', POWER);
    expect(checkers['set-full'].verdict).toBe('invalid');
    expect(faults[0].evidence.summary).toMatch(/n1 lost .*\/var\/lib\/ordeal\/store\/elements.dat/);
    expect(faults[0].evidence.summary).not.toContain('may have been missed');
  });

  it('cannot confirm a loss in a user namespace, where sync calls are not traced', async () => {
    const { exitCode, stdout, stderr } = await runWithin(['unshare', '--map-root-user', '--net']);
    expect(exitCode, stdout).toBe(2);
    expect(stdout).toContain('were not traced (see disks.fsyncOnly), so this is not confirmed');
    expect(stderr).toContain('may have been missed: tracing requires root');
  });

  it('confirm a loss in a PID namespace if the server relies only on fsync', async () => {
    const prefix = ['unshare', '--pid', '--fork', '--mount-proc'];
    const { exitCode, stdout, stderr } = await runWithin(prefix, { FSYNC_ONLY: 'yes' });
    expect(exitCode, stdout).toBe(1);
    expect(stdout).toContain('lost-write');
    expect(stderr).toContain("tracing requires the host's PID namespace");
  });

  it('keep synced writes through a full disk, a crash in a sync and a power loss', async () => {
    const faults = [['disk', { type: 'full' }], ['kill-at-sync', { unsynced: 'torn' }], POWER];
    const results = await run('process', 'synced', ...faults);
    expect(results).toMatchObject({ verdict: 'valid', doubts: [] });
    expect(results.faults.map(({ evidence }) => evidence.effective)).toEqual([true, true, true]);
  });

  nightlyTest.each(['docker', 'process'])('undo a server’s first start (%s)', async (runtime) => {
    expect((await run(runtime, 'marker', POWER)).checkers['set-full'].verdict).toBe('invalid');
  });

  nightlyTest('keep the files of an installer in the first start, and name them', async () => {
    const { verdict, warnings } = await run('docker', 'installed', POWER);
    expect(verdict).toBe('valid');
    expect(JSON.stringify(warnings)).toContain('did not sync /var/lib/ordeal/store/formatted,');
  });

  nightlyTest('make the run invalid if the server cannot start on its data', async () => {
    const { verdict, checkers } = await run('docker', 'fragile', POWER);
    expect(verdict).toBe('invalid');
    expect(JSON.stringify(checkers.restart.anomalies)).toContain('fatal: elements are missing');
  });

  it.each([
    ...nightlyRows(['process', 'outside'], ['process', 'closed']),
    ['docker', 'outside'],
    ['docker', 'closed'],
  ])('are inconclusive with data elsewhere (%s, %s)', async (runtime, mode) => {
    const { verdict, doubts } = await run(runtime, mode, POWER);
    expect(verdict).toBe('unknown');
    expect(JSON.stringify(doubts)).toMatch(/elements\.dat.*data\(/);
  });

  it.each([
    ['without /dev/fuse', 'mount -t tmpfs none /dev && touch /dev/null', /require FUSE: ENOENT/],
    ['if the mount fails', 'mount --bind /dev/null /dev/fuse', /cannot mount the file system/],
  ])('are refused %s', async (_, setup, message) => {
    const { exitCode, stdout } = await runWithin([
      'unshare',
      '-Urnm',
      'sh',
      '-c',
      `${setup} && exec "$@"`,
      'sh',
    ]);
    expect(stdout).toMatch(message);
    expect(stdout).toContain('modprobe fuse');
    expect(exitCode).toBe(254);
  });

  it.each([
    ['process', 'both', { mountsBeforeClean: 0 }],
    ...nightlyRows(['docker', 'ordeal', { mountsBeforeClean: 0 }]),
    ['docker', 'both', { mountsBeforeClean: 2 }],
    ['docker', 'disk', { stdout: expect.stringMatching(/^unknown.*file system .* was lost/s) }],
  ])('leave nothing on %s after a SIGKILL of %s', async (runtime, victim, expected) => {
    expect(await crashRun(project, runtime, victim)).toMatchObject({
      ...expected,
      options: expect.stringMatching(/nosuid,nodev.*default_permissions/),
      left: [],
    });
  });
});
