// Applies the `.dockerignore` of a build.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import dockerignore from '@balena/dockerignore';
import { LIMITS } from '../../base/input/limits.ts';
import { readText } from '../../base/input/read-file.ts';

/** Returns whether a path, relative to the context, is left out of it. */
export function ignoredFiles(context: string, dockerfile: string): (path: string) => boolean {
  const rules = dockerignore.default({ ignorecase: false }).add(rulesOf(context, dockerfile));
  return (path) => rules.ignores(path);
}

/** Whether a rule such as `!data/seed.json` may keep a file of an ignored directory. */
export function hasNestedExceptions(context: string, dockerfile: string): boolean {
  return /^[ \t]*!.*(\/\S|\*\*)/m.test(rulesOf(context, dockerfile));
}

function rulesOf(context: string, dockerfile: string): string {
  const file = [`${dockerfile}.dockerignore`, join(context, '.dockerignore')].find(existsSync);
  return file === undefined ? '' : readText(file, LIMITS.settings);
}
