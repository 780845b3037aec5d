// The first start of the `postgres` image: the password, and /docker-entrypoint-initdb.d.

import { existsSync, readdirSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { LIMITS } from '../../../../base/input/limits.ts';
import { readText } from '../../../../base/input/read-file.ts';
import type { ServerProcess } from '../../../implementation.ts';
import { type Settings, unsupported } from './settings.ts';
import { quoteName, type Statement, splitScript } from './sql-script.ts';

const DIRECTORY = '/docker-entrypoint-initdb.d';

/** The statements of each script, in the order of the file names. */
export function readInitScripts({ files, container }: ServerProcess): Statement[][] {
  const readers = new Map(Object.entries(files).map(([path, text]) => [path, () => text]));
  for (const mount of container?.mounts ?? []) {
    if (!mount.target.startsWith(DIRECTORY)) continue;
    const source = mount.path ?? mount.copyOf;
    if (source === undefined) throw unsupported(`a volume at ${mount.target}`);
    if (!existsSync(source)) continue;
    for (const name of statSync(source).isDirectory() ? readdirSync(source) : ['']) {
      readers.set(join(mount.target, name), () => readText(join(source, name), LIMITS.program));
    }
  }
  return [...readers]
    .filter(([path]) => dirname(path) === DIRECTORY && /\.(sh|sql(\.(gz|xz|zst))?)$/.test(path))
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([path, read]) => {
      if (!path.endsWith('.sql')) throw unsupported(`the init script ${path} (only *.sql files)`);
      return splitScript(read(), path);
    });
}

export function passwordScript({ user, password }: Settings): Statement[] {
  if (password === '') return [];
  const literal = `E'${password.replace(/['\\]/g, '$&$&')}'`;
  return [
    // The log is stored with the run, and must not contain the password.
    { sql: 'SET log_statement = none; SET log_min_duration_statement = -1' },
    { sql: `ALTER ROLE ${quoteName(user)} PASSWORD ${literal}` },
  ];
}
