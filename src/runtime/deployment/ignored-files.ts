// Applies the `.dockerignore` of a build.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import dockerignore from '@balena/dockerignore';
import { LIMITS } from '../../base/input/limits.ts';
import { readText } from '../../base/input/read-file.ts';

/** Returns whether a path, relative to the context, is left out of it. */
export function ignoredFiles(context: string, dockerfile: string): (path: string) => boolean {
  const file = [`${dockerfile}.dockerignore`, join(context, '.dockerignore')].find(existsSync);
  const rules = dockerignore.default({ ignorecase: false });
  if (file !== undefined) rules.add(readText(file, LIMITS.settings));
  return (path) => rules.ignores(path);
}
