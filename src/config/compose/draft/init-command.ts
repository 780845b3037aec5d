// The files that make up a Compose project, and the `ordeal init` command that selects them.

import { existsSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { ownCommand } from '../../../base/own-command.ts';
import { quoteWord } from '../../../base/shell-word.ts';
import { COMPOSE_NAMES } from '../../find-config.ts';

/** Compose merges the first of these that exists. */
export const OVERRIDE_NAMES: readonly string[] = [
  'compose.override.yml',
  'compose.override.yaml',
  'docker-compose.override.yml',
  'docker-compose.override.yaml',
];

/** The absolute path of a single file, to which Compose may add its override file, or an exact list. */
export type ProjectPaths = string | readonly string[];

/** The absolute paths of the files that are merged. */
export function mergedPaths(paths: ProjectPaths): readonly string[] {
  if (typeof paths !== 'string') return paths;
  const overrides = COMPOSE_NAMES.includes(basename(paths)) ? OVERRIDE_NAMES : [];
  const override = overrides.map((name) => join(dirname(paths), name)).find(existsSync);
  return override === undefined ? [paths] : [paths, override];
}

/** The command that selects these files in `folder`. */
export function initCommand(
  folder: string,
  paths: ProjectPaths,
  flags: readonly string[] = [],
): string {
  const names = mergedPaths(paths).map((path) => relative(folder, path).replace(/^-/, './-'));
  return [...ownCommand(), 'init', ...names, ...flags]
    .map((word) => (/^[\w@=./-]+$/.test(word) ? word : quoteWord(word)))
    .join(' ');
}
