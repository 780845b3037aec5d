// Compiles Ordeal's C code on first use, and caches the result in the user's cache directory.

import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { copyFile, mkdir, readFile, rename } from 'node:fs/promises';
import { basename, dirname, join, parse } from 'node:path';
import { promisify } from 'node:util';
import { CapabilityError, messageOf } from '../../base/errors.ts';
import { cacheDirectory } from '../../base/host/cache-directory.ts';
import { findBinary } from './find-binary.ts';

export interface CBuild {
  /** The name of the result, such as `shim.so`. */
  readonly name: string;
  /** Without -Werror, because a user's compiler may have new warnings. Tests add it. */
  readonly flags: readonly string[];
  /** The paths of all headers and C files. */
  readonly sources: readonly string[];
  readonly libraries: readonly string[];
  /** For errors: the feature that needs the result, a description of the result, and the remedy. */
  readonly feature: string;
  readonly description: string;
  readonly hint: string;
}

export function argumentsOf(build: CBuild, output: string): readonly string[] {
  const files = build.sources.filter((path) => path.endsWith('.c'));
  return [...build.flags, '-o', output, ...files, ...build.libraries];
}

export async function cachedPathOf(build: CBuild): Promise<string> {
  const hash = createHash('sha256').update([process.arch, ...build.flags].join('\n'));
  for (const path of build.sources) hash.update(await readFile(path));
  const { name, ext } = parse(build.name);
  return join(cacheDirectory(), `${name}-${hash.digest('hex').slice(0, 16)}${ext}`);
}

/** Puts the result into a directory with a unique name, and returns its path. */
export async function installBuild(build: CBuild, directory: string): Promise<string> {
  const output = join(directory, build.name);
  const cached = await cachedPathOf(build);
  try {
    await copyFile(cached, output);
  } catch {
    await compile(build, output);
    await store(output, cached, `${cached}.${basename(directory)}`);
  }
  return output;
}

async function compile(build: CBuild, output: string): Promise<void> {
  const { feature, description, hint } = build;
  const compiler = findBinary('cc') ?? findBinary('gcc') ?? findBinary('clang');
  if (compiler === null) {
    const message = `${feature} needs a C compiler, but cc is not in PATH`;
    throw new CapabilityError({ message, hint });
  }
  try {
    await promisify(execFile)(compiler, argumentsOf(build, output));
  } catch (cause) {
    const reason = /error.*/.exec(messageOf(cause))?.[0] ?? messageOf(cause);
    throw new CapabilityError({ message: `cannot compile ${description}: ${reason}`, hint, cause });
  }
}

async function store(output: string, cached: string, partial: string): Promise<void> {
  try {
    await mkdir(dirname(cached), { recursive: true });
    await copyFile(output, partial);
    await rename(partial, cached);
  } catch {
    // Without a writable cache, each run compiles the code again.
  }
}
