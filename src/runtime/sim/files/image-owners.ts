// Infers from a Dockerfile which files of its image only root may write.

import { posix } from 'node:path';
import type { Mount } from '../../deployment/volumes.ts';
import type { ServerProcess } from '../../implementation.ts';
import { plainImage, readDockerfile } from '../nodejs/recognize/dockerfile.ts';
import { isWithin } from './calls.ts';

/** The directories of the official image in which other users than root may write. */
export const OPEN_DIRECTORIES = ['/home', '/run/lock', '/tmp', '/var/lock', '/var/tmp'];

/** The paths below which the image may have changed owners or modes. For an unknown image: `/`. */
export function grantedPaths({ sources }: ServerProcess): readonly string[] {
  const build = sources.find((one) => one.kind === 'build');
  const name = sources.find((one) => one.kind === 'image')?.name ?? '';
  const { isNodeImage, granted } = build === undefined ? plainImage(name) : readDockerfile(build);
  return isNodeImage ? granted : ['/'];
}

/** A new named volume gets the owners that the image has at its path. */
export function isRootOwned(process: ServerProcess, mount: Mount): boolean {
  if (mount.volume.kind !== 'named') return false;
  const path = posix.resolve('/', mount.path);
  const granted = [...OPEN_DIRECTORIES, ...grantedPaths(process)];
  return !granted.some((one) => isWithin(path, one) || isWithin(one, path));
}
