// Finds the native add-ons of an image that this machine cannot load.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { LIMITS } from '../../../base/input/limits.ts';
import { readBytes } from '../../../base/input/read-file.ts';

/** The values of `e_machine` in an ELF header. */
const MACHINES: Readonly<Record<string, number>> = { x64: 62, arm64: 183 };
const MACHINE_OFFSET = 18;

/** A package often has one build for each platform. It is foreign if none of them fits. */
export function findForeignAddOn(root: string, paths: readonly string[]): string | undefined {
  const fitting = new Set<string>();
  const foreign: string[] = [];
  const hasMusl = existsSync('/etc/alpine-release');
  for (const path of paths) {
    const bytes = readBytes(join(root, path), LIMITS.program);
    // The container would not load a build for another operating system either.
    if (bytes.toString('latin1', 1, 4) !== 'ELF') continue;
    const fits =
      process.platform === 'linux' &&
      bytes[MACHINE_OFFSET] === MACHINES[process.arch] &&
      hasMusl === (bytes.includes('libc.musl-') || bytes.includes('\0libc.so\0'));
    if (fits) fitting.add(packageOf(path));
    else foreign.push(path);
  }
  return foreign.find((path) => !fitting.has(packageOf(path)));
}

/** Without the suffix of a package for one platform, such as `-linux-x64-musl`. */
function packageOf(path: string): string {
  return /.*\/node_modules\/((@[^/]+\/)?[^/]+)/.exec(path)?.[1]?.replace(/linux.*/, '') ?? '';
}
