// Compiles the preloaded library on first use, and caches it in the user's cache directory.

import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { copyFile, mkdir, rename, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { cacheDirectory } from '../../../base/cache-directory.ts';
import { CapabilityError, messageOf } from '../../../base/errors.ts';
import { findBinary } from './find-binary.ts';

// glibc declares arguments as non-null for which programs do pass null.
const FLAGS = ['-shared', '-fPIC', '-O1', '-w', '-fno-delete-null-pointer-checks', '-pthread'];

/** Puts the library for `source` into a directory with a unique name, and returns its path. */
export async function installShim(source: string, directory: string): Promise<string> {
  const library = join(directory, 'shim.so');
  const hash = createHash('sha256').update([process.arch, ...FLAGS, source].join('\n'));
  const cached = join(cacheDirectory(), `shim-${hash.digest('hex').slice(0, 16)}.so`);
  try {
    await copyFile(cached, library);
  } catch {
    await compile(source, library);
    await store(library, cached, `${cached}.${basename(directory)}`);
  }
  return library;
}

async function compile(source: string, library: string): Promise<void> {
  const hint =
    'install a C compiler (Debian: apt-get install gcc libc6-dev), or use --runtime process or docker';
  const compiler = findBinary('cc') ?? findBinary('gcc') ?? findBinary('clang');
  if (compiler === null) {
    const message = 'a simulated database needs a C compiler, but cc is not in PATH';
    throw new CapabilityError({ message, hint });
  }
  await writeFile(`${library}.c`, source);
  try {
    await promisify(execFile)(compiler, [...FLAGS, '-o', library, `${library}.c`, '-ldl']);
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
