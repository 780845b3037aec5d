// Builds the tracer. It is static, so that it also runs in a sidecar with another C library.

import { rmSync } from 'node:fs';
import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { CapabilityError } from '../../../base/errors.ts';
import { type CBuild, cachedPathOf, installBuild } from '../../host/compile-c.ts';
import { isExecutable } from '../../host/find-binary.ts';
import { tracerSources } from './tracer/sources.ts';

/** By the path in the cache. All nodes request the tracer at once. */
const builds = new Map<string, Promise<string>>();

export function tracerBuild(): CBuild {
  return {
    name: 'tracer',
    flags: ['-static', '-std=gnu11', '-O1', '-Wall', '-Wextra'],
    sources: tracerSources(),
    libraries: [],
    feature: 'delaying functions',
    description: 'the function tracer',
    hint: 'install a C compiler and a static C library (Debian: apt-get install gcc libc6-dev; Fedora: dnf install gcc glibc-static)',
  };
}

/** Returns the path of the executable. */
export async function buildTracer(): Promise<string> {
  if (process.platform !== 'linux' || process.arch !== 'x64') {
    throw new CapabilityError({
      message: `delaying functions is not supported on ${process.platform} ${process.arch}`,
      hint: 'run Ordeal on x86-64 Linux',
    });
  }
  const cached = await cachedPathOf(tracerBuild());
  if (isExecutable(cached)) return cached;
  const build = builds.get(cached) ?? compile(cached);
  builds.set(cached, build);
  return build;
}

async function compile(cached: string): Promise<string> {
  const directory = await mkdtemp(join(tmpdir(), 'ordeal-tracer-'));
  const remove = (): void => rmSync(directory, { recursive: true, force: true });
  let path = cached;
  try {
    const output = await installBuild(tracerBuild(), directory);
    // The cache is read-only, or mounted with noexec.
    if (!isExecutable(cached)) path = output;
    return path;
  } finally {
    if (path === cached) {
      remove();
      builds.delete(cached);
    } else process.once('exit', remove);
  }
}
