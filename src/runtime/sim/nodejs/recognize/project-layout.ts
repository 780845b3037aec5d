// Decides which directories of the project stand in for those of a container.

import { existsSync, readdirSync } from 'node:fs';
import { dirname, join, posix, resolve } from 'node:path';
import { isFile } from '../../../../base/node-package.ts';
import type { ContainerView } from '../types.ts';
import { ImageNeeded } from './command-line.ts';
import {
  BUILD_REMEDY,
  contains,
  findFile,
  isDependency,
  type Placement,
} from './container-files.ts';

/** A file's `path` in the container, and the `file` on this machine. */
export interface Located {
  readonly path: string;
  readonly file: string;
}

export interface Layout {
  readonly directories: ContainerView['directories'];
  /** The path under which the program loads a file of the container. */
  toHost(path: string): string;
}

/** The program runs where `main` is. Files that the image puts elsewhere are laid over that. */
export function projectLayout(
  main: Located,
  workingDir: string,
  copied: readonly Placement[],
  mounted: readonly Placement[],
): Layout {
  const toHost = (path: string): string =>
    path === main.path
      ? main.file
      : resolve(dirname(main.file), posix.relative(posix.dirname(main.path), path));
  const home = workingDir === '/' ? posix.dirname(main.path) : workingDir;
  const directories = new Map<string, string>(home === '/' ? [] : [[home, toHost(home)]]);
  const add = (path: string, local: string): void => {
    const [outer] = [...directories]
      .filter(([one]) => contains(one, path))
      .sort(([a], [b]) => b.length - a.length);
    const present = outer && join(outer[1], posix.relative(outer[0], path));
    if (present === local || !existsSync(local)) return;
    // COPY merges directories.
    const isMerged = path === '/' || (present !== undefined && existsSync(present));
    if (isFile(local)) {
      if (findFile(copied, path) === local) directories.set(path, local);
    } else if (!isMerged) directories.set(path, local);
    else {
      for (const name of readdirSync(local).filter((one) => one !== 'node_modules')) {
        if (join(local, name) !== toHost(home)) add(posix.join(path, name), join(local, name));
      }
    }
  };
  for (const placement of [...copied, ...mounted]) checkPlacement(placement, home, toHost);
  for (const { target, source } of copied) if (source !== null) add(target, source);
  // In place, dotenv and node-config would load a developer's settings that the container lacks.
  const matching = (directory: string, pattern: RegExp): readonly string[] => {
    const local = toHost(directory);
    const names = existsSync(local) && !isFile(local) ? readdirSync(local) : [];
    return names.filter((name) => pattern.test(name)).map((name) => posix.join(directory, name));
  };
  const settings = [
    ...matching(home, /^\.env(\.|$)/),
    ...matching(posix.join(home, 'config'), /^local[.-]/),
  ];
  for (const path of settings) {
    if (!isFile(toHost(path)) || findFile([...copied, ...mounted], path) !== null) continue;
    directories.set(path, `${toHost(path)}.absent-from-image`);
  }
  return { toHost, directories: [...directories].map(([path, local]) => ({ path, local })) };
}

/** Node.js reads a `package.json` from the host in native code, so no other file can cover it. */
function checkPlacement(placement: Placement, home: string, toHost: Layout['toHost']): void {
  const { target, source, place } = placement;
  if (source === null) {
    if (isDependency(placement)) return;
    throw new ImageNeeded(`${place}: the build produces ${target}`, BUILD_REMEDY);
  }
  if (source === toHost(target) || !contains(home, target)) return;
  const isMoved =
    posix.basename(target) === 'package.json'
      ? existsSync(toHost(target))
      : existsSync(join(source, 'package.json')) && !contains(source, toHost(target));
  if (!isMoved) return;
  throw new ImageNeeded(
    `${place}: ${source} becomes ${target}, which moves a package relative to the program`,
    'use the same layout in the container as in the project',
  );
}
