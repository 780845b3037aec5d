// Where a user's config file is: the nearest one, no further up than the project goes.

import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { InputError } from '../base/errors.ts';
import { LIMITS, type Limit } from '../base/input/limits.ts';

export const CONFIG_NAMES = [
  'ordeal.config.ts',
  'ordeal.config.mts',
  'ordeal.config.js',
  'ordeal.config.mjs',
  'ordeal.yaml',
  'ordeal.yml',
];

/** What Docker Compose looks for, in its order; such a file is a system too. */
export const COMPOSE_NAMES = [
  'compose.yaml',
  'compose.yml',
  'docker-compose.yaml',
  'docker-compose.yml',
];

/** What marks the top of a project. */
const TOPS = ['package.json', '.git'];

export interface FoundConfig {
  readonly path: string;
  /** Whether it belongs to whoever runs this: nobody else's code is run by surprise. */
  readonly isOwn: boolean;
}

export interface ConfigUse {
  /** Set if a test command will supply the actions. */
  readonly isForRecording?: boolean;
}

/**
 * The config file of `folder` or of one above it, or the Compose file there; null where there is
 * none. Throws an `InputError` where there are two.
 */
export function findConfig(folder: string): FoundConfig | null {
  for (let at = folder; ; at = dirname(at)) {
    const [name, other] = configsIn(at);
    if (name !== undefined && other !== undefined) {
      const hint = `merge the two files, or choose one with --config ${name}`;
      throw new InputError({ message: `${at} has both ${name} and ${other}`, hint });
    }
    const found = name ?? COMPOSE_NAMES.find((each) => existsSync(join(at, each)));
    if (found !== undefined) {
      const path = join(at, found);
      return { path, isOwn: statSync(path).uid === (process.getuid?.() ?? statSync(path).uid) };
    }
    if (TOPS.some((top) => existsSync(join(at, top))) || dirname(at) === at) return null;
  }
}

/** The value of `--config` that selects these files; null if they are found without it. */
export function configArgument(paths: readonly string[]): string | null {
  const folder = process.cwd();
  try {
    if (paths.length === 1 && findConfig(folder)?.path === paths[0]) return null;
  } catch {
    // The search is ambiguous or impossible, so the option is needed.
  }
  return paths.map((path) => relative(folder, path)).join(',');
}

/** The names of the config files in a folder. Those in YAML may be in any case: `ordeal.YAML`. */
export function configsIn(folder: string): readonly string[] {
  const listed = namesIn(folder);
  return CONFIG_NAMES.flatMap((name) => {
    const spellings = isYaml(name) ? listed.filter((each) => each.toLowerCase() === name) : [];
    const names = spellings.length === 0 ? [name] : spellings;
    return names.filter((each) => existsSync(join(folder, each)));
  });
}

function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch {
    // Files in a folder that cannot be listed can still be found by their exact names.
    return [];
  }
}

export function isYaml(path: string): boolean {
  return /\.ya?ml$/i.test(path);
}

/** The absolute paths in a list such as `compose.yaml,compose.test.yaml`. */
export function yamlPaths(list: string): readonly string[] {
  return list.split(/(?<=\.ya?ml),/i).map((each) => resolve(each));
}

/** What a project or a folder is called, as a name of a system. */
export function systemNameOf(folder: string): string {
  const name = basename(folder)
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-');
  return name.replace(/^-+|-+$/g, '') || 'stack';
}

/** A config that is code may contain generated data, or be bundled with its dependencies. */
export function configLimit(path: string): Limit {
  return /\.[cm]?[jt]s$/.test(path) ? LIMITS.program : LIMITS.config;
}
