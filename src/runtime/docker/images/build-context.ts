// What the engine may copy from while it builds an image: a folder, without what `.dockerignore`
// leaves out.

import { existsSync, opendirSync, readdirSync, readlinkSync, statSync } from 'node:fs';
import { basename, join, posix, relative, sep } from 'node:path';
import { LIMITS } from '../../../base/input/limits.ts';
import { readBytes } from '../../../base/input/read-file.ts';
import { ignoredFiles } from '../../deployment/ignored-files.ts';
import type { TarEntry } from '../engine/tar.ts';

export interface BuildContext {
  readonly entries: readonly TarEntry[];
  /** The Dockerfile's path among them. */
  readonly file: string;
}

/** The name for a Dockerfile that is outside its context. */
const OUTSIDE_NAME = '.ordeal.Dockerfile';

/** All that is in `folder`, as the engine is sent it; `dockerfile` comes along in any case. */
export function buildContext(folder: string, dockerfile: string): BuildContext {
  const file = relative(folder, dockerfile).split(sep).join('/');
  const isIgnored = ignoredFiles(folder, dockerfile);
  const entries = entriesOf(folder, '', (name) => name === file || !isIgnored(name));
  if (!file.startsWith('../')) return { entries, file };
  const content = readBytes(dockerfile, LIMITS.settings);
  const outside: TarEntry = { kind: 'text', path: OUTSIDE_NAME, mode: 0o644, content };
  return { entries: [...entries, outside], file: OUTSIDE_NAME };
}

/** Whether this is the folder in which Ordeal stores its runs. */
export function isRunStore(path: string): boolean {
  return basename(path) === 'runs' && existsSync(join(path, 'latest'));
}

/** A folder that is left out may still hold what is taken back in: `!node_modules/own`. */
function entriesOf(
  folder: string,
  below: string,
  isWanted: (path: string) => boolean,
): readonly TarEntry[] {
  return readdirSync(join(folder, below), { withFileTypes: true }).flatMap((found): TarEntry[] => {
    const path = posix.join(below, found.name);
    const source = join(folder, path);
    // With the runs of yesterday in it, every run would have another image.
    if (path === 'runs' && isRunStore(source)) return [];
    if (found.isDirectory()) {
      if (!isWanted(path) && !canList(source)) return [];
      const inside = entriesOf(folder, path, isWanted);
      const { mode } = statSync(source);
      if (inside.length === 0 && !isWanted(path)) return [];
      return [{ kind: 'directory', path, mode: mode & 0o777 }, ...inside];
    }
    if (!isWanted(path)) return [];
    if (found.isSymbolicLink()) return [{ kind: 'link', path, target: readlinkSync(source) }];
    if (!found.isFile()) return [];
    const { mode, size } = statSync(source);
    return [{ kind: 'file', path, mode: mode & 0o777, source, size }];
  });
}

/** A database's bind-mounted directory often belongs to the user of its container. */
function canList(folder: string): boolean {
  try {
    opendirSync(folder).closeSync();
    return true;
  } catch {
    return false;
  }
}
