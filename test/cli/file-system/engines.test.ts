// Storage engines lose the same keys on Ordeal's file system as on ext4, and get the right verdict.

import { chmodSync, cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { hasPythonModule, isThere } from '../../support/requirements.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { nightlyTest } from '../../support/tiers.ts';
import { startOrdeal } from '../support/ordeal.ts';
import { canMount, useDisk } from './support/mounted.ts';

const KEYS = 10;
const DURABLE = [
  ...['sqlite-wal-full', 'sqlite-delete-extra', 'sqlite-truncate-full', 'sqlite-persist-full'],
  ...['lmdb', 'lmdb-writemap', 'leveldb', 'leveldb-paranoid', 'direct-dsync', 'mapped-force'],
  ...['log-syncfs', 'log-batch', 'links', 'links-xattr', 'links-tmpfile'],
];
const LOSSY = [
  ...['sqlite-wal-normal', 'sqlite-delete-full', 'sqlite-delete-off', 'lmdb-nosync'],
  ...['lmdb-nometasync', 'leveldb-nosync', 'direct', 'mapped', 'log-range', 'rename', 'header'],
];
const POWER = { kind: 'power', params: { unsynced: 'lost' } };

const hasTools =
  canMount() &&
  isThere('mkfs.ext4', 'the ext4 oracle') &&
  ['lmdb', 'plyvel'].every((name) => hasPythonModule(name, 'storage engines'));

describe.runIf(hasTools)('storage engines', () => {
  const { call, mount, python } = useDisk();
  let project: string;

  beforeAll(() => {
    project = temporaryFolder('engines');
    cpSync(join(import.meta.dirname, 'engines'), project, { recursive: true });
    chmodSync(project, 0o755);
  });

  function run(ENGINE: string, faults: object[], MODEL = 'ext4') {
    const plan = faults.map((fault, index) => ({
      ...{ id: `f${index + 1}`, targets: { select: 'all' }, ...fault },
      ...{ at: 800 + 2_000 * index, until: 1_300 + 2_000 * index },
    }));
    const words = `run --verbose --runtime process --rate 40 --concurrency 3 --seed 2 --time-limit ${2 * faults.length}s`;
    const env = { ENGINE, MODEL, SERVER: join(project, 'server.py') };
    return startOrdeal([...words.split(' '), '--plan', JSON.stringify(plan)], env, project);
  }

  it('keep as many keys as on ext4', async () => {
    const paths: Record<string, string> = {};
    for (const engine of [...DURABLE, ...LOSSY]) paths[engine] = await mount();
    const prelude = `import ext4, subprocess
paths = ${JSON.stringify(paths)}
def add(engine, root, count):
  return int(subprocess.check_output(['/usr/bin/python3', '${project}/server.py', engine, root, str(count)]))`;
    const expected = await python(
      temporaryFolder('ext4'),
      `${prelude}
template, result = ext4.create_template(os.getcwd()), {}
for engine, path in paths.items():
  add(engine, path, ${KEYS})
  with ext4.mounted(template, f'{template}-live') as live:
    add(engine, live, ${KEYS})
    with ext4.mounted(f'{live}.image', f'{template}-crashed') as crashed: result[engine] = add(engine, crashed, 0)`,
    );
    await call('cutPower', Object.values(paths), 'lost');
    const script = `${prelude}\nresult = {engine: add(engine, path, 0) for engine, path in paths.items()}`;
    expect(await python('/', script)).toEqual(expected);
    expect(Object.keys(paths).filter((engine) => expected[engine] < KEYS)).toEqual(LOSSY);
  });

  it('are valid with sync_file_range, also after a restart', async () => {
    const { exitCode, stdout, stderr } = await run('log-batch', [POWER, POWER]);
    expect(exitCode, stdout + stderr).toBe(0);
  });

  it.each([
    ['mapped-syncfs', 0],
    ['log-otherfs', 1],
  ])('%s gives exit code %i', async (engine, code) => {
    const { exitCode, stdout, stderr } = await run(engine, [POWER]);
    expect(exitCode, stdout + stderr).toBe(code);
  });

  it('name the file whose sync failed, in the terminal and the report', async () => {
    const failing = { kind: 'disk', params: { type: 'failing', percent: 100 } };
    const { stdout } = await run('header', [failing]);
    const reports = readdirSync(project, { recursive: true, encoding: 'utf8' })
      .filter((path) => path.endsWith('.html'))
      .map((path) => readFileSync(join(project, path), 'utf8'));
    const named = /syncs\s+failed\s+\(store\/data\)/;
    expect(stdout).toMatch(named);
    expect(reports.some((page) => named.test(page))).toBe(true);
  });

  nightlyTest.each(DURABLE)('%s is valid', async (engine) => {
    const { exitCode, stdout } = await run(engine, [POWER]);
    expect(exitCode, stdout).toBe(0);
  });

  nightlyTest.each([
    ['header', 'ext4', 'unsynced bytes in store/data'],
    ['header', 'posix', 'unsynced bytes in store/data'],
    ['log-range', 'ext4', 'unsynced bytes in store/data'],
    ['rename', 'ext4', 'rename of store/new'],
    ['sqlite-delete-full', 'ext4', 'removal of store/db-journal'],
  ])('%s is invalid in the %s model', async (engine, model, loss) => {
    const { exitCode, stdout } = await run(engine, [POWER, POWER, POWER, POWER], model);
    expect(exitCode, stdout).toBe(1);
    expect(stdout.replace(/\s+/g, ' ')).toContain(loss);
  });
});
