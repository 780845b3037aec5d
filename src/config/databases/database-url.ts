// Parses the connection URL of a database step. Its errors never quote the URL, which has a password.

import { InputError } from '../../base/errors.ts';
import type { Login } from '../../clients/databases/driver.ts';
import type { TlsFields, TlsSetting } from '../../clients/tls/settings.ts';

export interface DatabaseUrl {
  /** The name of a `Database`. */
  readonly driver: string;
  readonly hosts: readonly { readonly host: string; readonly port: number | undefined }[];
  readonly login: Login;
  /** Undefined if the URL does not say. `optional` stands for modes such as `sslmode=prefer`. */
  readonly tls: TlsSetting | 'optional' | undefined;
}

const DRIVERS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    postgres: 'postgresql',
    postgresql: 'postgresql',
    mysql: 'mysql',
    mariadb: 'mysql',
    mongodb: 'mongodb',
    redis: 'redis',
    rediss: 'redis',
    valkey: 'redis',
    valkeys: 'redis',
  }),
);
const TLS_SCHEMES = ['rediss', 'valkeys'];

/** `URL` cannot parse several hosts. */
const PARTS =
  /^(\w+)(\+\w+)?:\/\/(?:([^:/?#]*)(?::([^/?#]*))?@)?([^/?#@]+)(?:\/([^?#@]*))?(?:\?([^#]*))?$/;
const HOST = /^(?:([\w.-]+)|\[([\da-f:]+)\])(?::(\d+))?$/i;

// Parameters and modes are matched in lower case, without hyphens and underscores.
const LOGIN_FIELDS: Readonly<Record<keyof Login, RegExp>> = {
  user: /^user(name)?$/,
  password: /^password$/,
  database: /^db(name)?$/,
  authSource: /^authsource$/,
  authMechanism: /^authmechanism$/,
};
const TLS_FIELDS: Readonly<Record<string, RegExp>> = {
  ca: /^(sslrootcert|sslca(certs)?|tlscafile)$/,
  cert: /^(sslcert(file)?|tlscertificatekeyfile)$/,
  key: /^(sslkey(file)?|tlscertificatekeyfile)$/,
  passphrase: /^(sslpassword|tlscertificatekeyfilepassword)$/,
};
const MODE = /^(sslmode|ssl|tls|sslaccept|sslcertreqs)$/;
const MODES = {
  off: /^(disabled?|false|0)$/,
  optional: /^(allow|prefer(red)?)$/,
  // As in `pg`, `require` checks the certificate too.
  verified: /^(required?|verify(ca|full|identity)|true|1|strict)$/,
  unverified: /^(noverify|skipverify|acceptinvalidcerts|none)$/,
} as const;
const INSECURE = /^(tlsinsecure|tlsallowinvalidcertificates)$/;
/** A step has its own connection to the primary, with Ordeal's time limits and without retries. */
const UNUSED =
  /timeout|pool|^(app(lication)?name|connectionlimit|pgbouncer|channelbinding|targetsessionattrs|charset|parsetime|replicaset|directconnection|readpreference|retry(reads|writes)|w)$/;

type Mode = keyof typeof MODES;
type Parameter = readonly [name: string, value: string];

const plain = (word: string): string => word.toLowerCase().replaceAll(/[-_]/g, '');
const problem = (message: string, hint: string): InputError =>
  new InputError({ message: `url: ${message}`, hint });
const malformed = (): InputError =>
  problem(
    'expected SCHEME://USER:PASSWORD@HOST:PORT/DATABASE',
    'percent-encode characters such as /, ?, # and % in the password',
  );

/** Throws an `InputError` without a position. */
export function parseDatabaseUrl(text: string): DatabaseUrl {
  const [, scheme, variant, user, password, hosts = '', database, query = ''] =
    PARTS.exec(text.trim()) ?? [];
  if (scheme === undefined) throw malformed();
  const driver = DRIVERS.get(scheme);
  if (driver === undefined)
    throw problem(`unknown scheme ${scheme}`, `valid values: ${[...DRIVERS.keys()].join(', ')}`);
  // Other variants name a client library, as in `postgresql+asyncpg`.
  if (variant === '+srv')
    throw problem(
      'SRV records are not supported',
      'list the members, as in mongodb://HOST1,HOST2/DATABASE?tls=true',
    );
  const addresses = hosts.split(',').map(parseHost);
  const parameters = query.split('&').filter(Boolean).map(parseParameter);
  const written = Object.entries({ user, password, database }).flatMap(([name, value]) =>
    value ? [[name, decode(value)]] : [],
  );
  return {
    driver,
    hosts: addresses,
    login: { ...Object.fromEntries(written), ...fieldsIn(parameters, LOGIN_FIELDS) },
    tls: tlsIn(parameters, TLS_SCHEMES.includes(scheme)),
  };
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    throw malformed();
  }
}

function parseHost(text: string): DatabaseUrl['hosts'][number] {
  const [, name, host = name, port] = HOST.exec(text) ?? [];
  if (host === undefined || Number(port) > 65_535) throw malformed();
  return { host, port: port === undefined ? undefined : Number(port) };
}

function parseParameter(text: string): Parameter {
  const [name = '', ...value] = text.split('=');
  if (name.includes('@')) throw malformed();
  const known = [
    ...Object.values(LOGIN_FIELDS),
    ...Object.values(TLS_FIELDS),
    MODE,
    INSECURE,
    UNUSED,
  ];
  // Prisma's URLs name the default schema.
  if (text === 'schema=public' || known.some((pattern) => pattern.test(plain(name))))
    return [plain(name), decode(value.join('='))];
  throw problem(
    `the parameter ${name} is not supported`,
    'remove it; docs/reference/steps.md lists the parameters',
  );
}

function fieldsIn(
  parameters: readonly Parameter[],
  patterns: Readonly<Record<string, RegExp>>,
): Record<string, string> {
  return Object.fromEntries(
    Object.entries(patterns).flatMap(([field, pattern]) =>
      parameters.filter(([name]) => pattern.test(name)).map(([, value]) => [field, value]),
    ),
  );
}

function modeOf([name, value]: Parameter): Mode {
  const [mode] = Object.entries(MODES).find(([, pattern]) => pattern.test(plain(value))) ?? [];
  if (mode !== undefined) return mode as Mode;
  throw problem(`${name} has an unknown value`, 'write verify-full, no-verify or disable');
}

function tlsIn(parameters: readonly Parameter[], hasTlsScheme: boolean): DatabaseUrl['tls'] {
  const modes = new Set(parameters.filter(([name]) => MODE.test(name)).map(modeOf));
  if (hasTlsScheme) modes.add('verified');
  if (parameters.some(([name, value]) => INSECURE.test(name) && value === 'true'))
    modes.add('unverified');
  if (modes.has('off')) {
    if (modes.size === 1) return false;
    throw problem('TLS is both enabled and disabled', 'remove one of the two settings');
  }
  const files: TlsFields = fieldsIn(parameters, TLS_FIELDS);
  if (Object.keys(files).length === 0 && !modes.has('verified') && !modes.has('unverified'))
    return modes.has('optional') ? 'optional' : undefined;
  // In libpq, `system` names the CAs of the machine.
  const { ca, ...others } = files;
  return {
    ...(ca === 'system' ? others : files),
    ...(modes.has('unverified') && { verify: false }),
  };
}
