// Infers the login of a database from the variables that its official image reads.

import { statSync } from 'node:fs';
import { LIMITS } from '../../base/input/limits.ts';
import { readText } from '../../base/input/read-file.ts';
import { wordsOf } from './known-images.ts';
import type { ComposeService } from './types.ts';

export type Credentials = Readonly<Partial<Record<'user' | 'password' | 'database', string>>>;

type Inferred = { readonly [Field in keyof Credentials]?: string | undefined };

/** They are never stored. `user` selects an account if the service defines several. */
export function credentialsOf(
  database: string,
  service: ComposeService,
  user?: string,
): Credentials {
  const entries = Object.entries(infer(database, service, user));
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}

/** The superuser that Patroni's or Spilo's variables define; empty if they define none. */
export function patroniCredentials({ process: { env } }: ComposeService): Credentials {
  const user = env['PATRONI_SUPERUSER_USERNAME'] ?? env['PGUSER_SUPERUSER'];
  const password = env['PATRONI_SUPERUSER_PASSWORD'] ?? env['PGPASSWORD_SUPERUSER'];
  return password === undefined
    ? { ...(user && { user }) }
    : { user: user ?? 'postgres', password };
}

function infer(database: string, service: ComposeService, wantedUser?: string): Inferred {
  const first = (...names: readonly string[]): string | undefined =>
    names.map((name) => secretOf(service, name)).find(Boolean);
  switch (database) {
    case 'postgresql': {
      const user = first('POSTGRES_USER') ?? 'postgres';
      return { user, database: first('POSTGRES_DB') ?? user, password: first('POSTGRES_PASSWORD') };
    }
    case 'mysql':
      return mysqlLogin((name) => first(`MARIADB_${name}`, `MYSQL_${name}`), wantedUser);
    case 'mongodb':
      return {
        user: first('MONGO_INITDB_ROOT_USERNAME', 'MONGODB_INITDB_ROOT_USERNAME'),
        password: first('MONGO_INITDB_ROOT_PASSWORD', 'MONGODB_INITDB_ROOT_PASSWORD'),
        database: first('MONGO_INITDB_DATABASE', 'MONGODB_INITDB_DATABASE'),
      };
    case 'redis':
      return { password: requiredPassword(service) ?? first('REDIS_PASSWORD', 'VALKEY_PASSWORD') };
    default:
      return {};
  }
}

/** Prefers root, unless its password is unknown or it may log in from one host only. */
function mysqlLogin(variable: (name: string) => string | undefined, wantedUser?: string): Inferred {
  const rootPassword = variable('RANDOM_ROOT_PASSWORD') ? undefined : variable('ROOT_PASSWORD');
  const hasRoot = rootPassword !== undefined && (variable('ROOT_HOST') ?? '%') === '%';
  const user = wantedUser ?? (hasRoot ? 'root' : (variable('USER') ?? 'root'));
  const password = user === 'root' ? rootPassword : variable('PASSWORD');
  return { user, password, database: variable('DATABASE') };
}

/** The value of `--requirepass`, which may be part of a shell line. */
function requiredPassword(service: ComposeService): string | undefined {
  const { env } = service.process;
  const words = wordsOf(service);
  if (words.includes('--requirepass')) return words[words.indexOf('--requirepass') + 1];
  const line = [...words, env['REDIS_ARGS'], env['VALKEY_EXTRA_FLAGS']].join(' ');
  const [, single, double, bare] = /--requirepass\s+(?:'([^']*)'|"([^"]*)"|(\S+))/.exec(line) ?? [];
  return (
    single ?? (double ?? bare)?.replace(/\$\{?(\w+)\}?/g, (text, name: string) => env[name] ?? text)
  );
}

/** `NAME`, or what is in the secret that `NAME_FILE` leads to. */
function secretOf({ process: { env, container, files } }: ComposeService, name: string) {
  const target = env[`${name}_FILE`];
  const mount = container?.mounts.find((each) => each.target === target);
  const path = mount?.path ?? mount?.copyOf;
  const isFile = path !== undefined && statSync(path, { throwIfNoEntry: false })?.isFile();
  return (isFile ? readText(path, LIMITS.settings) : files[target ?? ''])?.trimEnd() ?? env[name];
}
