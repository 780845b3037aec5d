// Applies the `.dockerignore` of a build.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import dockerignore from '@balena/dockerignore';

/** Returns whether a path, relative to the context, is left out of it. */
export function ignoredFiles(context: string, dockerfile: string): (path: string) => boolean {
  const file = [`${dockerfile}.dockerignore`, join(context, '.dockerignore')].find(existsSync);
  const rules = dockerignore.default({ ignorecase: false });
  if (file !== undefined) rules.add(readFileSync(file, 'utf8'));
  return (path) => rules.ignores(path);
}
