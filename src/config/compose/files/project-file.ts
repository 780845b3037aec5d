// Locates the paths that a Compose file names. Nothing outside the project is ever read, not even
// through a symbolic link.

import { readlinkSync, realpathSync, type Stats, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { hintOf, messageOf } from '../../../base/errors.ts';
import {
  createMeter,
  LIMITS,
  type Limit,
  type Meter,
  overLimit,
} from '../../../base/input/limits.ts';
import { readText } from '../../../base/input/read-file.ts';
import { initCommand } from '../draft/init-command.ts';
import type { ComposeValue } from './compose-value.ts';

const LINKS_MAX = 40;

export interface ProjectPath {
  /** Absolute, with symbolic links kept. */
  readonly path: string;
  /** Absolute, with symbolic links resolved. */
  readonly real: string;
  readonly isInside: boolean;
  readonly kind: 'file' | 'folder' | 'missing' | 'special';
  /** As messages name it. */
  readonly shown: string;
  readonly at: ComposeValue;
}

export class ProjectFiles {
  readonly #root: string;
  readonly #bytesRead: Meter = createMeter(LIMITS.projectBytes);

  constructor(root: string) {
    this.#root = realPathOf(root);
  }

  /** `name` is relative to the folder of `at`, and is its text by default. */
  locate(at: ComposeValue, name = at.text(), shown = at.written): ProjectPath {
    const path = resolve(at.parts.origin.folder, name.replace(/^~(?=\/|$)/, homedir));
    const real = realPathOf(path);
    return { path, real, isInside: contains(this.#root, real), kind: kindOf(real), shown, at };
  }

  /** Returns the absolute path. Throws an `InputError` unless it is of this kind and inside. */
  require(file: ProjectPath, expected: 'file' | 'folder'): string {
    const { path, isInside, kind, shown, at } = file;
    if (!isInside) {
      const how = contains(this.#root, path) ? 'resolves to a path outside of' : 'is outside of';
      const hint = `copy it into ${this.#root}, or ${this.#widerProject(file)}`;
      throw at.problem(`${shown} ${how} the project`, hint);
    }
    if (kind === 'missing') {
      throw at.problem(
        `${shown} does not exist`,
        `paths are relative to ${at.parts.origin.folder}`,
      );
    }
    if (kind !== expected) throw at.problem(`${shown} is not a ${expected}`);
    return path;
  }

  /** How to make a project that contains this file too. */
  #widerProject({ real, at }: ProjectPath): string {
    const { location } = at.parts.origin.findings;
    let top = this.#root;
    while (!contains(top, real)) top = dirname(top);
    // A project must not expose a whole home directory or machine to its services.
    if (location === null || contains(top, homedir()))
      return 'put ordeal.yaml in a folder that contains both';
    return `run "${initCommand(top, location.paths)}" in ${top}, which contains both`;
  }

  /** Applies `parse` to the text of a file of the project. Throws an `InputError`. */
  read<T = string>(
    file: ProjectPath,
    parse: (text: string) => T,
    limit: Limit = LIMITS.settings,
  ): T {
    const path = this.require(file, 'file');
    try {
      const { size } = statSync(path);
      // The reader would name the path, which may contain the value of a secret variable.
      if (size > limit.max) throw overLimit(null, limit);
      this.#bytesRead(size);
      return parse(readText(path, limit));
    } catch (error) {
      throw file.at.problem(`${file.shown}: ${messageOf(error)}`, hintOf(error));
    }
  }
}

/** Whether `path` is `folder` or lies below it. */
export function contains(folder: string, path: string): boolean {
  const way = relative(folder, path);
  return way !== '..' && !way.startsWith(`..${sep}`) && !isAbsolute(way);
}

/** Also resolves paths that do not exist yet, and links to such paths. */
function realPathOf(path: string, links = 0): string {
  try {
    return realpathSync.native(path);
  } catch {
    if (dirname(path) === path) return path;
    const inRealFolder = join(realPathOf(dirname(path), links), basename(path));
    const target = links < LINKS_MAX ? linkTargetOf(inRealFolder) : null;
    return target === null
      ? inRealFolder
      : realPathOf(resolve(dirname(inRealFolder), target), links + 1);
  }
}

function linkTargetOf(path: string): string | null {
  try {
    return readlinkSync(path);
  } catch {
    return null;
  }
}

function kindOf(path: string): ProjectPath['kind'] {
  let stats: Stats;
  try {
    stats = statSync(path);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ELOOP' ? 'special' : 'missing';
  }
  if (stats.isDirectory()) return 'folder';
  return stats.isFile() ? 'file' : 'special';
}
