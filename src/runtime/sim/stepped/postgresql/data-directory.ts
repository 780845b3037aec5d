// Creates a server's data directory from a template. `initdb` takes about a second, so the template
// is kept in the user's cache directory. It contains no password and no user data.

import { execFile, execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, rmSync } from 'node:fs';
import { appendFile, mkdir, mkdtemp, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { CapabilityError } from '../../../../base/errors.ts';
import { cacheDirectory } from '../../../../base/host/cache-directory.ts';
import type { ServerProcess } from '../../../implementation.ts';
import { mountAt } from '../mounts.ts';
import type { ServerChild } from '../server-child.ts';
import { openServerHome } from '../server-home.ts';
import type { Installation } from './installation.ts';
import type { Settings } from './settings.ts';
import { quoteName } from './sql-script.ts';

const INITDB_ARGS = [
  '--auth=trust',
  '--locale=C',
  '--encoding=UTF8',
  '--no-sync',
  '--wal-segsize=1',
];
/** 2020-01-01. A fixed time keeps the history independent of when the template was made. */
const CREATED_MS = 1_577_836_800_000;
const DEFAULT_PATH = '/var/lib/postgresql/data';

/** These save CPU. A service may override them. */
const DEFAULTS = {
  autovacuum: 'off',
  max_parallel_workers: '0',
  max_logical_replication_workers: '0',
  jit: 'off',
  shared_buffers: '32MB',
  log_checkpoints: 'off',
};

/** Whether the container would keep its data directory in a tmpfs. */
export function isInTmpfs(process: ServerProcess, image: string): boolean {
  // From version 18, the image's volume is the parent directory.
  const volumes = /postgres:(9|1[0-7])\b/.test(image) ? [DEFAULT_PATH] : [];
  return mountAt(process, process.env['PGDATA'] || DEFAULT_PATH, volumes)?.isTmpfs === true;
}

/** Replaces the data directory with a copy of `initial`. */
export function resetDataDirectory(target: string, initial: string): void {
  rmSync(target, { recursive: true, force: true });
  execFileSync('cp', ['-a', initial, target]);
}

export async function createDataDirectory(
  target: string,
  installation: Installation,
  { user, database, initdbArgs, authMethod, timezone }: Settings,
): Promise<void> {
  const args = [...INITDB_ARGS, ...initdbArgs, `--username=${user}`];
  const key = JSON.stringify([installation, args, database, process.getuid?.()]);
  const name = createHash('sha256').update(key).digest('hex').slice(0, 16);
  const template = join(cacheDirectory(), 'postgresql', name);
  if (existsSync(template)) {
    await copy(template, target);
  } else {
    await initialize(target, installation, args, database);
    // Another run may have stored it first. Without a writable cache, each run calls initdb.
    await store(target, template).catch(() => undefined);
  }
  const rules = `host all all 127.0.0.1/32 trust\nhost all all all ${authMethod}\n`;
  await writeFile(join(target, 'pg_hba.conf'), rules);
  // On the command line, these would override ALTER SYSTEM.
  const lines = Object.entries({ ...DEFAULTS, timezone }).map(
    ([key, value]) => `${key} = '${value.replace(/['\\]/g, '$&$&')}'\n`,
  );
  await appendFile(join(target, 'postgresql.conf'), lines.join(''));
}

async function initialize(
  target: string,
  { directory }: Installation,
  args: readonly string[],
  database: string,
): Promise<void> {
  // These programs run freely, so they need a home without the lockstep library.
  const home = await openServerHome('PostgreSQL');
  try {
    home.setWallMs(CREATED_MS);
    const data = join(home.path, 'data');
    await finish(home.spawn(join(directory, 'initdb'), [...args, '-D', data]), '');
    if (database !== 'postgres') {
      const single = ['--single', '-D', data, '-c', 'exit_on_error=on', 'postgres'];
      const sql = `CREATE DATABASE ${quoteName(database)} STRATEGY file_copy\n`;
      await finish(home.spawn(join(directory, 'postgres'), single), sql);
    }
    await rename(data, target);
  } finally {
    await home.close();
  }
}

async function finish(child: ServerChild, input: string): Promise<void> {
  child.process.stdin?.end(input);
  const reason = await child.ended;
  if (reason === 'exit code 0') return;
  const detail = /(error|FATAL):.*/.exec(child.takeOutput())?.[0] ?? reason;
  throw new CapabilityError({
    message: `cannot create the data directory of a simulated PostgreSQL: ${detail}`,
    hint: 'check the POSTGRES_* variables, or use --runtime docker',
  });
}

async function store(data: string, template: string): Promise<void> {
  await mkdir(dirname(template), { recursive: true, mode: 0o700 });
  const partial = await mkdtemp(`${template}.`);
  try {
    await copy(data, join(partial, 'data'));
    await rename(join(partial, 'data'), template);
  } finally {
    await rm(partial, { recursive: true, force: true });
  }
}

/** Unlike `fs.cp`, this keeps the owner. */
async function copy(from: string, to: string): Promise<void> {
  await promisify(execFile)('cp', ['-a', from, to]);
}
