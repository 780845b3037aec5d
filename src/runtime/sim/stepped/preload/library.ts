// Compiles the preloaded library on first use, and caches it in the user's cache directory.

import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { copyFile, mkdir, readFile, rename } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { cacheDirectory } from '../../../../base/cache-directory.ts';
import { CapabilityError, messageOf } from '../../../../base/errors.ts';
import { findBinary } from '../find-binary.ts';
import { SOCKET_OPTION } from '../socket-options.ts';

/** Without -Werror, because a user's compiler may have new warnings. A test adds it. */
const FLAGS = [
  '-shared',
  '-fPIC',
  '-O1',
  '-Wall',
  '-Wextra',
  '-fno-delete-null-pointer-checks',
  '-pthread',
];

type Macros = Readonly<Record<string, number | string>>;

/** The part of the library that is specific to one server. */
export interface Preload {
  /** The name of a C file in this directory. */
  readonly file: string;
  /** The constants that it shares with the simulator. */
  readonly macros: Macros;
}

/** For example, `FRAME_IDLE` for the member `idle`. */
export function macrosOf(prefix: string, members: Macros): Macros {
  return Object.fromEntries(
    Object.entries(members).map(([name, value]) => [`${prefix}_${name.toUpperCase()}`, value]),
  );
}

export function compilerArguments(library: string, preload?: Preload): readonly string[] {
  return [...flagsOf(preload), '-o', library, ...sourcesOf(preload), '-ldl'];
}

/** Puts the library into a directory with a unique name, and returns its path. */
export async function installLibrary(directory: string, preload?: Preload): Promise<string> {
  const library = join(directory, 'shim.so');
  const hash = createHash('sha256').update([process.arch, ...flagsOf(preload)].join('\n'));
  for (const path of [pathOf('shim.h'), ...sourcesOf(preload)]) hash.update(await readFile(path));
  const cached = join(cacheDirectory(), `shim-${hash.digest('hex').slice(0, 16)}.so`);
  try {
    await copyFile(cached, library);
  } catch {
    await compile(compilerArguments(library, preload));
    await store(library, cached, `${cached}.${basename(directory)}`);
  }
  return library;
}

function flagsOf(preload: Preload | undefined): readonly string[] {
  const macros = Object.entries({ ...macrosOf('OPTION', SOCKET_OPTION), ...preload?.macros });
  return [...FLAGS, ...macros.map(([name, value]) => `-D${name}=${JSON.stringify(value)}`)];
}

function sourcesOf(preload: Preload | undefined): readonly string[] {
  return ['shim.c', ...(preload === undefined ? [] : [preload.file])].map(pathOf);
}

/** The build copies the C files into `dist`, so they are beside this module there too. */
function pathOf(name: string): string {
  return fileURLToPath(new URL(name, import.meta.url));
}

async function compile(args: readonly string[]): Promise<void> {
  const hint =
    'install a C compiler (Debian: apt-get install gcc libc6-dev), or use --runtime process or docker';
  const compiler = findBinary('cc') ?? findBinary('gcc') ?? findBinary('clang');
  if (compiler === null) {
    const message = 'a simulated database needs a C compiler, but cc is not in PATH';
    throw new CapabilityError({ message, hint });
  }
  try {
    await promisify(execFile)(compiler, args);
  } catch (cause) {
    const reason = /error.*/.exec(messageOf(cause))?.[0] ?? messageOf(cause);
    const message = `cannot compile the clock library for simulated databases: ${reason}`;
    throw new CapabilityError({ message, hint, cause });
  }
}

async function store(library: string, cached: string, partial: string): Promise<void> {
  try {
    await mkdir(dirname(cached), { recursive: true });
    await copyFile(library, partial);
    await rename(partial, cached);
  } catch {
    // Without a writable cache, each run compiles the library again.
  }
}
