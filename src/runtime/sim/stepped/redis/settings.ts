// Turns the arguments and the configuration file of a Redis server into those of a stepped one.

import { join, posix } from 'node:path';
import { CapabilityError, InputError } from '../../../../base/errors.ts';
import {
  createMeter,
  LIMITS,
  type Meter,
  RefusedInputError,
} from '../../../../base/input/limits.ts';
import { readText } from '../../../../base/input/read-file.ts';
import type { ServerProcess } from '../../../implementation.ts';
import { mountAt } from '../mounts.ts';
import { redisCommandOf } from './command-line.ts';
import { SOCKET_PATH } from './frames.ts';

export interface RedisSettings {
  /** A path, or a name in PATH. */
  readonly program: string;
  /** The port in the simulated network. */
  readonly port: number;
  /** The text of the configuration file. */
  readonly config: string;
  /** The text of the file at `ACL_PATH`. */
  readonly acl: string;
  /** False if the data directory is a tmpfs mount. */
  readonly keepsData: boolean;
}

/** Relative to the data directory. */
export const ACL_PATH = '../users.acl';
const INCLUDE_DEPTH_MAX = 8;

const REFUSED: readonly (readonly [RegExp, string])[] = [
  [/^(?:replicaof|slaveof)\s+(?!["']?no["']?\s)/i, 'Redis replication'],
  [/^cluster-enabled\s+["']?yes/i, 'Redis Cluster'],
  [/^sentinel\b/i, 'Redis Sentinel'],
  [/^tls-port\s+["']?[1-9]/i, 'Redis with TLS'],
  [/^loadmodule\b/i, 'Redis modules'],
];

/** These would touch the host, or let threads race. */
const REPLACED =
  /^(?:port|bind|dir|aclfile|unixsocket\w*|logfile|pidfile|syslog-\w+|daemonize|supervised|io-threads|activedefrag|oom-score-adj|\w+[_-]cpulist)$/;
const STEPPED = [
  'port 0',
  `unixsocket ${SOCKET_PATH}`,
  'jemalloc-bg-thread no',
  'set-proc-title no',
];

/** Throws an `OrdealError` if such a server cannot be simulated. */
export function redisSettingsOf(process: ServerProcess, node: string): RedisSettings {
  const words = redisCommandOf(process);
  if (words === null || words === 'script') {
    throw new CapabilityError({
      message: `${node}: a shell script around redis-server cannot be simulated`,
      hint: 'start redis-server directly, or use --runtime docker or --runtime process',
    });
  }
  const [program = '', ...args] = words;
  const lines = program.endsWith('sentinel')
    ? ['sentinel']
    : withIncludes(linesOf(args), process, 0);
  const refused = REFUSED.filter(([pattern]) => lines.some((line) => pattern.test(line)));
  if (refused.length > 0) {
    throw new CapabilityError({
      message: `${node}: ${refused.map(([, name]) => name).join(' and ')} cannot be simulated`,
      hint: 'use --runtime docker or --runtime process',
    });
  }
  const last = (name: string): string | undefined =>
    lines
      .filter((line) => nameOf(line) === name)
      .map(argumentOf)
      .at(-1);
  const port = Number(last('port') ?? 6379);
  if (!Number.isInteger(port) || port < 1 || port > 65_535) {
    const message = `${node}: expected a Redis port from 1 to 65535, got "${last('port')}"`;
    throw new InputError({ message });
  }
  const aclFile = last('aclfile');
  const kept = lines.filter((line) => !REPLACED.test(nameOf(line)));
  const directory = pathIn(process, last('dir') ?? '.');
  return {
    program,
    port,
    config: [...kept, ...STEPPED, aclFile ? `aclfile ${ACL_PATH}` : ''].join('\n'),
    acl: aclFile ? readServerFile(aclFile, process) : '',
    keepsData: mountAt(process, directory)?.isTmpfs !== true,
  };
}

/** As in Redis, each `--name` starts a line, and a first argument without dashes is a file. */
function linesOf(args: readonly string[]): readonly string[] {
  const lines: string[] = [];
  for (const arg of args) {
    const awaitsValue = /^(?!save$|sentinel$)\S+$/.test(lines.at(-1) ?? '');
    if (arg.startsWith('--') && !awaitsValue) lines.push(arg.slice(2));
    else lines.push(`${lines.pop() ?? 'include'} ${JSON.stringify(arg)}`);
  }
  return lines.map((line) => (line === 'save' ? 'save ""' : line));
}

function withIncludes(
  lines: readonly string[],
  process: ServerProcess,
  depth: number,
  meter: Meter = createMeter(LIMITS.settings),
): readonly string[] {
  return lines.flatMap((line) => {
    if (nameOf(line) !== 'include') return line.trim();
    const path = argumentOf(line);
    if (depth === INCLUDE_DEPTH_MAX) {
      throw new InputError({ message: `${path}: Redis includes are nested too deeply` });
    }
    const text = readServerFile(path, process);
    meter(text.length, path);
    return withIncludes(text.split('\n'), process, depth + 1, meter);
  });
}

function nameOf(line: string): string {
  return /[\w#-]+/.exec(line)?.[0].toLowerCase() ?? '';
}

function argumentOf(line: string): string {
  return line
    .trim()
    .replace(/^\S+\s*/, '')
    .replace(/^(["'])(.*)\1$/, '$2');
}

function readServerFile(name: string, process: ServerProcess): string {
  const path = pathIn(process, name);
  const written = process.files[path];
  if (written !== undefined) return written;
  const mount = mountAt(process, path);
  const mounted = mount?.path ?? mount?.copyOf;
  const problem = {
    message: `cannot read the Redis configuration file ${name}`,
    hint: 'mount the file, or list it in the "files" of the node',
  };
  const isLocal = process.sources.some(({ kind }) => kind === 'command');
  if (mounted === undefined && !isLocal) throw new InputError(problem);
  try {
    const below = posix.relative(mount?.target ?? '/', path);
    return readText(mounted === undefined ? name : join(mounted, below), LIMITS.settings);
  } catch (cause) {
    if (cause instanceof RefusedInputError) throw cause;
    throw new InputError({ ...problem, cause });
  }
}

function pathIn({ container }: ServerProcess, name: string): string {
  return posix.resolve(container?.workingDir ?? '/data', name);
}
