// Reads the environment and the command line of a service as the official `postgres` image does.

import { CapabilityError, InputError } from '../../../../base/errors.ts';
import type { ServerProcess } from '../../../implementation.ts';

export interface Settings {
  readonly user: string;
  readonly password: string;
  readonly database: string;
  readonly authMethod: string;
  readonly initdbArgs: readonly string[];
  readonly port: number;
  readonly timezone: string;
  /** Configuration parameters, by name. */
  readonly parameters: Readonly<Record<string, string>>;
}

const AUTH_METHODS = ['scram-sha-256', 'md5', 'password', 'trust'];
const SHORT_OPTIONS: Readonly<Record<string, string>> = {
  '-p': 'port',
  '-h': 'listen_addresses',
  '-N': 'max_connections',
  '-B': 'shared_buffers',
};
/** Parameters that name files of the container, or need TLS or replication. */
const REFUSED = /_file$|_directory$|^(ssl|primary_conninfo|synchronous_standby_names)$/;
const INITDB_OPTION =
  /^(-k|--(no-)?data-checksums|--no-locale|(-E|--encoding|--locale|--lc-\w+|--auth[\w-]*)[= ]?[\w.-]+)$/;

/** The name of the process's `postgres` image, or null. */
export function imageOf({ sources }: ServerProcess): string | null {
  for (const source of sources) {
    if (source.kind !== 'image' || (source.program ?? 'postgres') !== 'postgres') continue;
    if (/(^|\/)postgres([:@][^/]*)?$/.test(source.name)) return source.name;
  }
  return null;
}

export function unsupported(what: string): CapabilityError {
  const message = `a simulated PostgreSQL does not support ${what}`;
  return new CapabilityError({ message, hint: 'use --runtime docker' });
}

export function readSettings({ env, args, container }: ServerProcess): Settings {
  if (container?.entrypoint !== undefined) throw unsupported('a custom entrypoint');
  const fromFile = Object.keys(env).find((name) => /^POSTGRES_\w+_FILE$/.test(name));
  if (fromFile !== undefined) throw unsupported(fromFile);
  const user = env['POSTGRES_USER'] || 'postgres';
  const password = env['POSTGRES_PASSWORD'] ?? '';
  const authMethod = env['POSTGRES_HOST_AUTH_METHOD'] || 'scram-sha-256';
  if (!AUTH_METHODS.includes(authMethod)) throw unsupported(`${authMethod} authentication`);
  if (password === '' && authMethod !== 'trust') {
    throw new InputError({
      message: 'the postgres image does not start without a password',
      hint: 'set POSTGRES_PASSWORD, or POSTGRES_HOST_AUTH_METHOD=trust',
    });
  }
  const parameters = readParameters(args);
  const timezone = env['TZ'] || 'UTC';
  const portText = parameters['port'] ?? (env['PGPORT'] || '5432');
  const port = Number(portText);
  if (!(Number.isInteger(port) && port > 0 && port < 65_536)) {
    throw new InputError({ message: `PostgreSQL port: expected 1 to 65535, got "${portText}"` });
  }
  const initdbArgs = readInitdbArgs(env['POSTGRES_INITDB_ARGS'] ?? '');
  const database = env['POSTGRES_DB'] || user;
  return { user, password, database, authMethod, initdbArgs, port, timezone, parameters };
}

function readParameters(args: readonly string[]): Record<string, string> {
  const parameters: Record<string, string> = {};
  const words = args.slice(args[0] === 'postgres' ? 1 : 0);
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    const option = word.slice(0, 2);
    const short = SHORT_OPTIONS[option];
    if (short === undefined && option !== '-c' && option !== '--') {
      throw unsupported(`the argument "${word}"`);
    }
    const text = word.slice(2) || (words.shift() ?? '');
    const [, key, value = ''] = /^([\w.-]+)=(.*)$/s.exec(short ? `${short}=${text}` : text) ?? [];
    if (key === undefined) {
      throw new InputError({ message: `postgres ${option}: expected NAME=VALUE, got "${text}"` });
    }
    const name = key.toLowerCase().replaceAll('-', '_');
    if (REFUSED.test(name) && !['', 'off'].includes(value))
      throw unsupported(`the setting ${name}`);
    parameters[name] = value;
  }
  return parameters;
}

function readInitdbArgs(text: string): string[] {
  const options = text
    .replace(/['"]/g, '')
    .trim()
    .split(/\s+(?=-)/)
    .filter(Boolean);
  const unknown = options.find((option) => !INITDB_OPTION.test(option));
  if (unknown !== undefined) throw unsupported(`"${unknown}" in POSTGRES_INITDB_ARGS`);
  // The --auth options affect only local connections, which the simulator trusts.
  return options.filter((option) => !option.startsWith('--auth')).flatMap((o) => o.split(' '));
}
