// Finds a stored sweep by the name that a user gave.

import { existsSync, realpathSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { listStored } from '../../run/stored/stored-run.ts';
import { SWEEP_FILE } from './stored-sweep.ts';

export function isSweep(directory: string): boolean {
  return existsSync(join(directory, SWEEP_FILE));
}

/** `name` is a path, or a path below `out` such as `latest`. Null if it is not a sweep. */
export function findSweep(out: string, name: string): string | null {
  const found = [resolve(name), resolve(out, name)].find(isSweep);
  return found === undefined ? null : realpathSync(found);
}

/** Like `findSweep`, but `latest` is the newest sweep if a run has started since. */
export function findResumable(out: string, name: string): string | null {
  const found = findSweep(out, name);
  if (found !== null || name !== 'latest') return found;
  const sweeps = listStored(out).filter(isSweep);
  const newest = sweeps.sort((a, b) => (basename(a) < basename(b) ? -1 : 1)).at(-1);
  return newest === undefined ? null : realpathSync(newest);
}
