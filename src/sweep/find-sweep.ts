// Finds a stored sweep by the name that a user gave.

import { existsSync, realpathSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { SWEEP_FILE } from './stored-sweep.ts';

export function isSweep(directory: string): boolean {
  return existsSync(join(directory, SWEEP_FILE));
}

/** `name` is a path, or a path below `out` such as `latest`. Null if it is not a sweep. */
export function findSweep(out: string, name: string): string | null {
  const found = [resolve(name), resolve(out, name)].find(isSweep);
  return found === undefined ? null : realpathSync(found);
}
