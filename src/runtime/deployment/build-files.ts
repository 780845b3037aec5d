// The files of a project that a Docker build can copy.

import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import dockerignore from '@balena/dockerignore';

export interface BuildFiles {
  /** The build context. */
  readonly directory: string;
  /** Whether `.dockerignore` excludes a path below the directory. */
  isIgnored(path: string): boolean;
}

export function buildFilesOf(dockerfile: string, directory = dirname(dockerfile)): BuildFiles {
  const file = [`${dockerfile}.dockerignore`, join(directory, '.dockerignore')].find(existsSync);
  const rules = dockerignore.default({ ignorecase: false });
  if (file !== undefined) rules.add(readFileSync(file, 'utf8'));
  return { directory, isIgnored: (path) => rules.ignores(relative(directory, path).split(sep).join('/')) };
}
