// Lists the project files that a run copies for its bind mounts. Only metadata is read, so
// a source that is too large is refused before anything is copied.

import {
  accessSync,
  constants,
  existsSync,
  lstatSync,
  readdirSync,
  readlinkSync,
  realpathSync,
  type Stats,
} from 'node:fs';
import { basename, dirname, join, sep } from 'node:path';
import { InputError, messageOf } from '../../../base/errors.ts';
import { formatNumber } from '../../../base/text.ts';
import type { TarAttributes, TarEntry } from '../engine/tar.ts';
import { isRunStore } from '../images/build-context.ts';

/** For all copies of one run together. */
export interface CopyLimits {
  readonly bytes: number;
  readonly files: number;
}

const GIBIBYTE = 1024 ** 3;
const LIMITS: CopyLimits = { bytes: 2 * GIBIBYTE, files: 500_000 };
/** The mode of a source that does not exist: a new folder in which any service may write. */
const NEW_FOLDER_MODE = 0o777;

/** Whether `path` is `folder` or lies below it. */
function isWithin(folder: string, path: string): boolean {
  return path === folder || path.startsWith(folder.endsWith(sep) ? folder : `${folder}${sep}`);
}

/** The outermost of the paths to copy. */
export function copyRoots(sources: readonly string[]): readonly string[] {
  const all = [...new Set(sources)].sort();
  return all.filter((path) => !all.some((other) => other !== path && isWithin(other, path)));
}

/**
 * The entries of an archive in which each root is named after its index. `sources` are the mounted
 * paths within the roots; those that do not exist become folders. Symbolic links are copied as
 * links. Throws an `InputError`.
 */
export function listCopiedFiles(
  roots: readonly string[],
  sources: readonly string[],
  limits: CopyLimits = LIMITS,
): readonly TarEntry[] {
  const entries = new Map<string, TarEntry>();
  let bytes = 0;
  const add = (root: string, source: string, path: string): void => {
    const stats = lstatSync(source);
    const entry = entryOf(source, path, stats);
    if (entry === null) return;
    entries.set(path, entry);
    if (entry.kind === 'file') bytes += entry.size;
    if (bytes > limits.bytes) throw tooLarge(root, `${limits.bytes / GIBIBYTE} GiB`, source);
    if (entries.size > limits.files) {
      throw tooLarge(root, `${formatNumber(limits.files)} files`, source);
    }
    if (entry.kind !== 'directory') return;
    for (const name of readdirSync(source).sort()) {
      const child = join(source, name);
      const isMounted = sources.some((one) => isWithin(child, one));
      if (isMounted || !isRunStore(child)) add(root, child, `${path}/${name}`);
    }
  };
  for (const [index, root] of roots.entries()) {
    const mounted = sources.filter((source) => isWithin(root, source));
    try {
      for (const source of mounted) checkSource(source);
      if (existsSync(root)) add(root, root, String(index));
    } catch (cause) {
      throw cause instanceof InputError ? cause : unreadable(root, cause);
    }
    for (const source of mounted) {
      const parts = pathInCopy(roots, source)?.split('/') ?? [];
      for (const path of parts.map((_, end) => parts.slice(0, end + 1).join('/'))) {
        if (!entries.has(path))
          entries.set(path, { kind: 'directory', path, mode: NEW_FOLDER_MODE });
      }
    }
  }
  return [...entries.values()];
}

/** Where a path of this machine is in the archive; null where it is not copied. */
export function pathInCopy(roots: readonly string[], source: string): string | null {
  const index = roots.findIndex((root) => isWithin(root, source));
  const root = roots[index];
  if (root === undefined) return null;
  return [index, ...source.slice(root.length).split(sep).filter(Boolean)].join('/');
}

/** Null for sockets, pipes and devices, which have no content to copy. */
function entryOf(source: string, path: string, stats: Stats): TarEntry | null {
  const attributes: TarAttributes = { uid: stats.uid, gid: stats.gid, mtime: stats.mtime };
  const mode = stats.mode & 0o7777;
  if (stats.isSymbolicLink()) {
    return { kind: 'link', path, target: readlinkSync(source), attributes };
  }
  if (stats.isDirectory()) return { kind: 'directory', path, mode, attributes };
  if (!stats.isFile()) return null;
  accessSync(source, constants.R_OK);
  return { kind: 'file', path, mode, source, size: stats.size, attributes };
}

/**
 * Sources were resolved to real paths in the project when the Compose file was read. A link in one
 * now is dangling or new, and may lead anywhere.
 */
function checkSource(source: string): void {
  let existing = source;
  while (lstatSync(existing, { throwIfNoEntry: false }) === undefined) existing = dirname(existing);
  const stats = lstatSync(existing);
  if (stats.isSymbolicLink() || realpathSync(existing) !== existing) {
    throw new InputError({
      message: `the bind mount ${source} leads through a symbolic link, which is not followed`,
      hint: 'mount a file or directory that is inside the project',
    });
  }
  if (stats.isFile() || stats.isDirectory()) return;
  throw new InputError({
    message: `the bind mount ${source} cannot be copied: expected a file or a directory`,
    hint: `remove the mount of ${basename(source)}, or share it through a named volume`,
  });
}

function tooLarge(root: string, limit: string, last: string): InputError {
  return new InputError({
    message: `the bind mount ${root} is too large to copy: the limit of ${limit} is exceeded at ${last}`,
    hint: 'each run copies bind mounts that are writable or that the engine cannot see: add :ro with a local engine, mount a smaller directory, or use a named volume',
  });
}

function unreadable(root: string, cause: unknown): InputError {
  return new InputError({
    message: `the bind mount ${root} cannot be copied: ${messageOf(cause)}`,
    hint: 'make it readable, or use a named volume if it holds data that a container wrote earlier',
    cause,
  });
}
