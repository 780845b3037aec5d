// Where a Docker engine may be found, in the order in which Docker's own command line looks:
// DOCKER_HOST, then the context chosen by DOCKER_CONTEXT or ~/.docker/config.json, then the sockets
// that engines are known to make. https://docs.docker.com/engine/manage-resources/contexts/

import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { unescape as decode } from 'node:querystring';
import { LIMITS, RefusedInputError } from '../../../base/input/limits.ts';
import { readText } from '../../../base/input/read-file.ts';

/** One place to try. */
export type EngineAddress =
  | { readonly kind: 'socket'; readonly path: string; readonly source: string }
  | TcpAddress
  | SshAddress;

export interface TcpAddress extends TlsChoice {
  readonly kind: 'tcp';
  readonly host: string;
  readonly port: number;
  /** The prefix of the API's paths, behind a proxy. */
  readonly path: string | null;
  readonly source: string;
}

interface TlsChoice {
  /** Folder with ca.pem, cert.pem and key.pem, or null for plain HTTP. */
  readonly certificates: string | null;
  /** Whether the engine's certificate is verified. */
  readonly verifies: boolean;
}

/** The user's SSH configuration decides what is null. */
export interface SshAddress {
  readonly kind: 'ssh';
  readonly user: string | null;
  readonly host: string;
  readonly port: number | null;
  /** The engine's socket on that machine. */
  readonly path: string | null;
  readonly source: string;
}

/** What the search depends on, so that it can be tested on any machine. */
export interface AddressEnvironment {
  readonly variables: Readonly<Record<string, string | undefined>>;
  readonly homeDirectory: string;
  readonly platform: NodeJS.Platform;
  /** The user's numeric id, or null where there is none. */
  readonly userId: number | null;
}

/** The places to try in order, or why what the user set cannot be used. */
export type AddressSearch =
  | { readonly kind: 'addresses'; readonly addresses: readonly EngineAddress[] }
  | { readonly kind: 'unusable'; readonly reason: string; readonly remedy: string };

/**
 * Lists the addresses of possible engines. What the user chose is the only candidate where a choice
 * was made.
 */
export function listEngineAddresses(environment: AddressEnvironment): AddressSearch {
  const { variables } = environment;
  const host = variables['DOCKER_HOST'];
  if (host) {
    const verifies = Boolean(variables['DOCKER_TLS_VERIFY']);
    const folder = variables['DOCKER_CERT_PATH'] || configDirectory(environment);
    const certificates = verifies || variables['DOCKER_TLS'] ? folder : null;
    return fromUrl(host, 'DOCKER_HOST', { certificates, verifies });
  }
  const context = chosenContext(environment);
  if (context !== null) return fromContext(context.name, context.source, environment);
  return { kind: 'addresses', addresses: defaultSockets(environment) };
}

/** For messages: where an address points, in Docker's notation. */
export function describeAddress(address: EngineAddress): string {
  if (address.kind === 'socket') return `unix://${address.path}`;
  const user = address.kind === 'ssh' && address.user !== null ? `${address.user}@` : '';
  return `${address.kind}://${user}${authorityOf(address)}${address.path ?? ''}`;
}

/** `host:port`. */
export function authorityOf({ host, port }: TcpAddress | SshAddress): string {
  return `${host.includes(':') ? `[${host}]` : host}${port === null ? '' : `:${port}`}`;
}

function fromUrl(text: string, source: string, tls: TlsChoice): AddressSearch {
  const only = (address: EngineAddress): AddressSearch => ({
    kind: 'addresses',
    addresses: [address],
  });
  const [, scheme = 'tcp', rest = ''] = /^(?:(\w+):\/\/)?(.*)$/s.exec(text.trim()) ?? [];
  if (scheme === 'unix' || scheme === 'npipe') {
    return only({ kind: 'socket', path: rest || '/var/run/docker.sock', source });
  }
  // With the scheme `http`, the parser would drop port 80.
  const plain = `tcp://${rest.startsWith(':') ? 'localhost' : ''}${rest}`;
  const url = URL.canParse(plain) ? new URL(plain) : null;
  if (!url?.hostname || url.password || !['tcp', 'http', 'https', 'ssh'].includes(scheme)) {
    const shown = text.replace(/:(?!\/\/).*@/s, ':***@');
    return {
      kind: 'unusable',
      reason: `${source}: expected a unix://, tcp:// or ssh:// address${url?.password ? ' without a password' : ''}, got ${JSON.stringify(shown)}`,
      remedy: `set ${source} to an address such as tcp://docker:2375 or ssh://user@host`,
    };
  }
  const host = url.hostname.replace(/^\[|\]$/g, '');
  const path = url.pathname.replace(/\/$/, '') || null;
  const port = url.port === '' ? null : Number(url.port);
  if (scheme === 'ssh') {
    const user = decode(url.username) || null;
    return only({ kind: 'ssh', user, host, port, path: path && decode(path), source });
  }
  const defaultPort = tls.certificates === null ? 2375 : 2376;
  return only({ kind: 'tcp', host, port: port ?? defaultPort, path, ...tls, source });
}

function chosenContext(
  environment: AddressEnvironment,
): { readonly name: string; readonly source: string } | null {
  const named = environment.variables['DOCKER_CONTEXT'];
  if (named) return named === 'default' ? null : { name: named, source: 'DOCKER_CONTEXT' };
  const path = join(configDirectory(environment), 'config.json');
  const current = readJson(path)?.['currentContext'];
  if (typeof current !== 'string' || current === '' || current === 'default') return null;
  return { name: current, source: path };
}

function fromContext(name: string, source: string, environment: AddressEnvironment): AddressSearch {
  const id = createHash('sha256').update(name).digest('hex');
  const contexts = join(configDirectory(environment), 'contexts');
  const meta = readJson(join(contexts, 'meta', id, 'meta.json'));
  const endpoints = asRecord(meta?.['Endpoints']);
  const { Host: host, SkipTLSVerify: skips } = asRecord(endpoints?.['docker']) ?? {};
  if (typeof host !== 'string') {
    return {
      kind: 'unusable',
      reason: `the Docker context ${JSON.stringify(name)}, chosen by ${source}, does not exist or has no engine endpoint`,
      remedy: 'choose another one with `docker context use`, or set DOCKER_HOST',
    };
  }
  const folder = join(contexts, 'tls', id, 'docker');
  const certificates = skips === true || existsSync(folder) ? folder : null;
  return fromUrl(host, `the Docker context ${name}`, { certificates, verifies: skips !== true });
}

/**
 * Docker's, then those of rootless Docker, Docker Desktop, Colima, Rancher Desktop and OrbStack.
 */
function defaultSockets(environment: AddressEnvironment): readonly EngineAddress[] {
  const source = 'default';
  if (environment.platform === 'win32') {
    return [{ kind: 'socket', path: '//./pipe/docker_engine', source }];
  }
  const home = environment.homeDirectory;
  const runtimeDirectory =
    environment.variables['XDG_RUNTIME_DIR'] ??
    (environment.userId === null ? null : `/run/user/${environment.userId}`);
  const paths = [
    '/var/run/docker.sock',
    ...(runtimeDirectory === null ? [] : [join(runtimeDirectory, 'docker.sock')]),
    join(home, '.docker', 'run', 'docker.sock'),
    join(home, '.docker', 'desktop', 'docker.sock'),
    join(home, '.colima', 'default', 'docker.sock'),
    join(home, '.rd', 'docker.sock'),
    join(home, '.orbstack', 'run', 'docker.sock'),
  ];
  return paths.map((path) => ({ kind: 'socket', path, source }));
}

function configDirectory(environment: AddressEnvironment): string {
  return environment.variables['DOCKER_CONFIG'] || join(environment.homeDirectory, '.docker');
}

/**
 * Null where the file is absent or no JSON object: Docker then goes on without it, and so do we.
 */
function readJson(path: string): Readonly<Record<string, unknown>> | null {
  try {
    return asRecord(JSON.parse(readText(path, LIMITS.settings))) ?? null;
  } catch (error) {
    if (error instanceof RefusedInputError) throw error;
    return null;
  }
}

function asRecord(value: unknown): Readonly<Record<string, unknown>> | undefined {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return undefined;
  return value as Readonly<Record<string, unknown>>;
}
