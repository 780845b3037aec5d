// Finds the mount that would hold a path in the container of a stepped server.

import { posix } from 'node:path';
import type { ServerMount, ServerProcess } from '../../implementation.ts';
import { innermost } from '../files/paths.ts';

interface Holder extends ServerMount {
  readonly isTmpfs?: boolean;
}

/** `imageVolumes` are the paths that the image declares as volumes. */
export function mountAt(
  { container }: ServerProcess,
  path: string,
  imageVolumes: readonly string[] = [],
): Holder | undefined {
  const mounts: readonly Holder[] = [
    ...imageVolumes.map((target) => ({ target })),
    ...(container?.mounts ?? []),
    ...Object.keys(container?.tmpfs ?? {}).map((target) => ({ target, isTmpfs: true })),
  ];
  return innermost(mounts, path, ({ target }) => posix.resolve('/', target));
}
