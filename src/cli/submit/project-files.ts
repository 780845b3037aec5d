// Hashes the files of a project, with the same result in its directory and in an image of it.

import { createHash } from 'node:crypto';
import { readdirSync, type Stats } from 'node:fs';
import { basename, isAbsolute, join, relative, sep } from 'node:path';
import { UsageError } from '../../base/errors.ts';
import { LIMITS } from '../../base/input/limits.ts';
import { readBytes } from '../../base/input/read-file.ts';
import { formatNumber } from '../../base/text.ts';
import { hasNestedExceptions, ignoredFiles } from '../../runtime/deployment/ignored-files.ts';
import { type FileWalk, TooManyFilesError, visitChild } from '../../software/walk.ts';

const DOCKERFILE = 'ordeal.Dockerfile';
/** The lock file stands for `node_modules`. Even a hash of `.env` could reveal a weak password. */
const UNCOMPARED = /^(\.env|node_modules)$/;
/** A larger directory is almost always generated, and would delay the start of every pod. */
const ENTRIES_MAX = 20_000;
const NO_FILES = createHash('sha256').digest('hex');

/** The path from the working directory, with forward slashes; null if it is outside. */
export function projectPath(path: string): string | null {
  const below = relative(process.cwd(), path).split(sep).join('/');
  return below.split('/')[0] === '..' || isAbsolute(below) ? null : below;
}

/** One digest for each entry of the working directory, so that a mismatch can be named. */
export function hashProject(skipped: readonly string[]): Readonly<Record<string, string>> {
  const root = process.cwd();
  const isIgnored = ignoredFiles(root, join(root, DOCKERFILE));
  const hasExceptions = hasNestedExceptions(root, join(root, DOCKERFILE));
  const isExcluded = (real: string, stats: Stats): boolean => {
    const path = projectPath(real);
    // An image has a link, but not its target outside the project.
    if (!path || skipped.includes(path) || UNCOMPARED.test(basename(real))) return true;
    return isIgnored(path) && !(hasExceptions && stats.isDirectory());
  };
  const digests = readdirSync(root).map((name): [string, string] => {
    const hash = createHash('sha256');
    const walk: FileWalk = {
      seen: new Set(),
      entriesMax: ENTRIES_MAX,
      isExcluded,
      onFile: (path, { size }) =>
        hash.update(`${projectPath(path)}\0${size}\0`).update(readBytes(path, LIMITS.program)),
      onLink: (path, target) => hash.update(`${projectPath(path)}\0${projectPath(target)}\0`),
    };
    try {
      visitChild(walk, root, name);
      return [name, hash.digest('hex')];
    } catch (error) {
      if (!(error instanceof TooManyFilesError)) throw error;
    }
    throw new UsageError({
      message: `cannot compare the project with its image: ${name} has more than ${formatNumber(ENTRIES_MAX)} files`,
      hint: 'list generated files in .dockerignore',
    });
  });
  return Object.fromEntries(digests.filter(([, digest]) => digest !== NO_FILES));
}
