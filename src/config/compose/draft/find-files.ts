// Finds the Compose files that `ordeal init` could use: those that the user has selected, or else
// those in a folder and below it.

import { type Dirent, existsSync, readdirSync, statSync } from 'node:fs';
import { basename, delimiter, dirname, join, relative, resolve } from 'node:path';
import { InputError, messageOf, UsageError } from '../../../base/errors.ts';
import { LIMITS } from '../../../base/input/limits.ts';
import { readText } from '../../../base/input/read-file.ts';
import { LocatedFile } from '../../../yaml/located-file.ts';
import { COMPOSE_NAMES, isYaml } from '../../find-config.ts';
import type { Environment } from '../files/compose-value.ts';
import { parseEnvFile } from '../files/env-file.ts';
import { OVERRIDE_NAMES, type ProjectPaths } from './init-command.ts';

/** Reaches `deploy/docker/cluster/etcd/compose.yaml`. */
const DEPTH_MAX = 4;
/** Ends the search within about a second in a home directory or a large monorepo. */
const FOLDERS_MAX = 2_000;
/** These hold other projects' files, or generated ones. */
const SKIPPED_FOLDER = /^(\.(?!docker$).*|node_modules|vendor|third_party|venv|target|dist)$/;

export interface ComposeFiles {
  /** Relative to the folder of the config, in the order in which they are merged. */
  readonly paths: readonly string[];
  /** Whether the user has listed them, so that Compose adds no override file. */
  readonly isExact: boolean;
}

export interface Candidate extends ComposeFiles {
  /** The names of the services in its last file. */
  readonly services: readonly string[];
}

export function projectPaths(folder: string, { paths, isExact }: ComposeFiles): ProjectPaths {
  const [first = '', ...others] = paths.map((path) => resolve(folder, path));
  // Compose adds an override file only to a file with a default name.
  const needsList = others.length > 0 || (isExact && COMPOSE_NAMES.includes(basename(first)));
  return needsList ? [first, ...others] : first;
}

/** The files in `COMPOSE_FILE`, as written. */
export function listedFiles(environment: Environment): readonly string[] {
  const separator = environment['COMPOSE_PATH_SEPARATOR'] || delimiter;
  return (environment['COMPOSE_FILE'] ?? '').split(separator).filter(Boolean);
}

/** The files in `names`, or else in `COMPOSE_FILE` of the shell or of `.env`. Null if there are none. */
export function selectedFiles(
  folder: string,
  names: readonly string[],
  shell: Environment,
): ComposeFiles | null {
  const source = names.length > 0 ? '' : 'COMPOSE_FILE: ';
  const listed = names.length > 0 ? names : listedFiles({ ...dotEnvIn(folder, shell), ...shell });
  const paths = listed.map((name) => {
    const path = resolve(folder, name);
    const stats = statSync(path, { throwIfNoEntry: false });
    if (stats?.isFile()) return relative(folder, path);
    const found = findCandidates(stats?.isDirectory() ? path : folder, folder);
    throw new UsageError({
      message: `${source}${name} ${stats ? 'is not a file' : 'does not exist'}`,
      hint: `name a Compose file${found[0] ? `, such as ${found[0].paths[0]}` : ''}`,
    });
  });
  const repeated = paths.find((path, index) => paths.indexOf(path) !== index);
  if (repeated !== undefined)
    throw new UsageError({ message: `${source}${repeated} is listed twice`, hint: 'list it once' });
  return paths.length === 0 ? null : { paths, isExact: true };
}

function dotEnvIn(folder: string, shell: Environment): Environment {
  const path = join(folder, '.env');
  if (!statSync(path, { throwIfNoEntry: false })?.isFile()) return {};
  const text = readText(path, LIMITS.settings);
  // The file may belong to another tool, and have another syntax.
  if (!/COMPOSE_(FILE|PATH_SEPARATOR)/.test(text)) return {};
  try {
    return parseEnvFile(text, (name) => shell[name]);
  } catch (cause) {
    throw new InputError({ message: `.env: ${messageOf(cause)}`, hint: 'correct the file', cause });
  }
}

/** The projects in `top` and below it, the nearest first. Their paths are relative to `folder`. */
export function findCandidates(top: string, folder: string = top): readonly Candidate[] {
  const files = yamlFilesIn(top).flatMap((path) => outlineOf(path) ?? []);
  const parts = new Set(files.flatMap(({ uses }) => uses));
  return files.flatMap(({ path, services, isComplete }): readonly Candidate[] => {
    const main = COMPOSE_NAMES.map((name) => join(dirname(path), name)).find(existsSync);
    const isOverride = main !== undefined && OVERRIDE_NAMES.includes(basename(path));
    const isDefault = path === main && dirname(path) === top;
    if (isOverride || (parts.has(path) && !isDefault)) return [];
    // A file without images can only be meant to change the default file beside it.
    const paths = isComplete ? [path] : main === undefined ? [] : [main, path];
    const named = paths.map((each) => relative(folder, each));
    return paths.length === 0 ? [] : [{ paths: named, isExact: !isComplete, services }];
  });
}

/** The one that `docker compose` would use in the folder, or else the only one at the top, or at all. */
export function defaultCandidate(candidates: readonly Candidate[]): Candidate | undefined {
  const atTop = candidates.filter(({ paths }) => paths.every((path) => dirname(path) === '.'));
  const [first, second] = atTop.length > 0 ? atTop : candidates;
  return second === undefined || COMPOSE_NAMES.includes(String(first?.paths)) ? first : undefined;
}

/** By depth. In each folder, the default names are first, in the order of Compose. */
export function yamlFilesIn(top: string): readonly string[] {
  const folders = [{ path: top, depth: 0 }];
  const files: string[] = [];
  for (const { path, depth } of folders) {
    const entries = entriesOf(path).toSorted((a, b) => a.name.localeCompare(b.name, 'en'));
    const names = entries.map(({ name }) => name).filter(isYaml);
    const ordered = new Set([...COMPOSE_NAMES.filter((name) => names.includes(name)), ...names]);
    files.push(...[...ordered].map((name) => join(path, name)));
    for (const entry of depth < DEPTH_MAX ? entries : []) {
      if (entry.isDirectory() && !SKIPPED_FOLDER.test(entry.name) && folders.length < FOLDERS_MAX)
        folders.push({ path: join(path, entry.name), depth: depth + 1 });
    }
  }
  return files;
}

function entriesOf(folder: string): readonly Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch {
    // A container's data directory often belongs to another user.
    return [];
  }
}

interface Outline {
  readonly path: string;
  readonly services: readonly string[];
  /** Whether it can be started without another file. */
  readonly isComplete: boolean;
  /** The absolute paths of the files that it includes or extends. */
  readonly uses: readonly string[];
}

/** Null unless it looks like a Compose file. A mistake in the file is reported once it is chosen. */
function outlineOf(path: string): Outline | null {
  const hasDefaultName = COMPOSE_NAMES.includes(basename(path));
  const isNamed = basename(path).includes('compose');
  try {
    // Reading a pipe could block.
    if (!statSync(path).isFile()) return null;
    const text = readText(path, LIMITS.config);
    if (!isNamed && !/\bservices["']?\s*:/.test(text)) return null;
    const content = fieldsOf(new LocatedFile(path, text).value());
    const services = Object.entries(fieldsOf(content['services']));
    const definitions = services.map(([, service]) => fieldsOf(service));
    const included = isNamed ? [content['include'] ?? []].flat() : [];
    const hasSource = (service: object): boolean =>
      ['image', 'build', 'extends', '<<'].some((key) => key in service);
    const isComplete =
      hasDefaultName || included.length > 0 || (services.length > 0 && definitions.some(hasSource));
    if (!isComplete && !(isNamed && services.length > 0)) return null;
    const uses = [
      ...included.flatMap((entry) => fieldsOf(entry)['path'] ?? entry),
      // A file with a default name is a project of its own, even if another one extends its services.
      ...definitions
        .map((service) => String(fieldsOf(service['extends'])['file'] ?? ''))
        .filter((name) => name !== '' && !COMPOSE_NAMES.includes(basename(name))),
    ].flatMap((name) => (typeof name === 'string' ? resolve(dirname(path), name) : []));
    return {
      ...{ path, isComplete, services: services.map(([name]) => name) },
      uses: uses.filter((each) => each !== path),
    };
  } catch {
    return isNamed ? { path, services: [], isComplete: true, uses: [] } : null;
  }
}

function fieldsOf(value: unknown): Readonly<Record<string, unknown>> {
  const isMap = typeof value === 'object' && value !== null && !Array.isArray(value);
  return isMap ? (value as Record<string, unknown>) : {};
}
