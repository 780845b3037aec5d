// A program runs in its project's directory. This finds the files there that its container lacks.

import { type Dirent, existsSync, readdirSync, realpathSync } from 'node:fs';
import { dirname, posix } from 'node:path';
import { ancestorsOf, linkedPackages } from '../../../base/node-package.ts';
import { hasNestedExceptions } from '../../deployment/ignored-files.ts';
import type { ServerProcess } from '../../implementation.ts';
import { readText } from '../nodejs/recognize/command-line.ts';
import { mountedFiles } from '../nodejs/recognize/container-command.ts';
import { buildFilesOf, filesOf, isDependency } from '../nodejs/recognize/container-files.ts';
import { readDockerfile } from '../nodejs/recognize/dockerfile.ts';
import { readManifest } from '../nodejs/recognize/start-command.ts';
import type { NodeCommand } from '../nodejs/types.ts';
import { isWithin } from './calls.ts';
import { rebase, toContainer } from './paths.ts';
import type { PathPair } from './types.ts';

const GENERATES_NOTHING =
  /^(npx )?(husky|patch-package|lefthook|simple-git-hooks)( install)?( \|\| true)?$/;

/** Describes a package script that may have generated files while the image installed packages. */
export function installScriptOf(
  { sources }: ServerProcess,
  command: NodeCommand,
): string | undefined {
  if (!runsInPlace(command) || !sources.some(({ kind }) => kind === 'build')) return undefined;
  const directories = command.container?.directories ?? [];
  // An installation also runs the scripts of a workspace's root and of its linked packages.
  const packages = ancestorsOf(command.cwd)
    .flatMap((one) => {
      const modules = posix.join(one, 'node_modules');
      return [one, ...(existsSync(modules) ? linkedPackages(modules) : [])];
    })
    .filter((one) => !one.includes('/node_modules/'))
    .filter((one) =>
      directories.some(({ local }) => isWithin(posix.join(one, 'package.json'), local)),
    );
  for (const directory of [command.cwd, ...packages]) {
    const { scripts } = readManifest(readText, directory);
    const name = ['preinstall', 'install', 'postinstall', 'prepare'].find(
      (one) => scripts?.[one] && !GENERATES_NOTHING.test(String(scripts[one])),
    );
    if (name !== undefined) return `the ${name} script in ${directory}`;
  }
  return undefined;
}

/** The outermost paths in the container that no COPY and no mount provides. */
export function omittedFiles(process: ServerProcess, command: NodeCommand): readonly string[] {
  if (!runsInPlace(command) || installScriptOf(process, command) !== undefined) return [];
  const directories = command.container?.directories ?? [];
  const image = new ImageFiles(process, directories);
  const omitted = directories.flatMap((directory) => image.omittedBelow(directory));
  // The directory that stands in for an empty working directory may happen to hold the program.
  const main = toContainer(directories, command.file);
  return omitted.some((path) => isWithin(main, path)) ? [] : omitted;
}

/** Only an extracted image provides the root directory. */
function runsInPlace({ container }: NodeCommand): boolean {
  return container?.directories.every(({ path }) => path !== '/') ?? false;
}

interface Copy extends PathPair {
  /** Differs from `local` if COPY names a symbolic link. */
  readonly real: string;
  readonly isIgnored: ((file: string) => boolean) | undefined;
}

class ImageFiles {
  readonly #mounts: readonly string[];
  readonly #directories: readonly string[];
  readonly #copies: readonly Copy[] = [];
  readonly #hasExceptions: boolean = false;

  constructor(process: ServerProcess, directories: readonly PathPair[]) {
    this.#mounts = (process.container?.mounts ?? []).map(({ target }) =>
      posix.resolve('/', target),
    );
    this.#directories = directories.map(({ path }) => path);
    const build = process.sources.find((one) => one.kind === 'build');
    if (build === undefined) return;
    const { dockerfile, context = dirname(dockerfile) } = build;
    const covered = mountedFiles(process).map(({ target }) => target);
    const files = filesOf(readDockerfile(build).steps, buildFilesOf(dockerfile, context), covered);
    this.#copies = files.placements.flatMap(({ target, source, isIgnored }) =>
      source === null
        ? []
        : { path: target, local: posix.resolve(source), real: realpathSync(source), isIgnored },
    );
    this.#hasExceptions = hasNestedExceptions(context, dockerfile);
  }

  omittedBelow(directory: PathPair): readonly string[] {
    if (isDependency({ target: directory.path })) return [];
    if (this.#mounts.some((mount) => isWithin(directory.path, mount))) return [];
    return childrenOf(directory).flatMap((child) => {
      const { path, isDirectory } = child;
      // The project's packages stand in for those that the image installs.
      if (this.#directories.includes(path) || isDependency({ target: path })) return [];
      if (!this.#has(child)) return path;
      return isDirectory ? this.omittedBelow(child) : [];
    });
  }

  #has(child: Child): boolean {
    const { path, local, isDirectory } = child;
    if (this.#mounts.some((mount) => isWithin(mount, path))) return true;
    return this.#copies.some((copy) => {
      if (copy.path !== path && isWithin(copy.path, path)) return true;
      if (copy.real !== copy.local && (isWithin(local, copy.real) || isWithin(copy.real, local)))
        return true;
      if (!isWithin(path, copy.path)) return false;
      const source = rebase(path, copy.path, copy.local);
      if (source !== local && !existsSync(source)) return false;
      if (!copy.isIgnored?.(source)) return true;
      return this.#hasExceptions && isDirectory && childrenOf(child).some((one) => this.#has(one));
    });
  }
}

interface Child extends PathPair {
  readonly isDirectory: boolean;
}

/** Does not look into packages, Git's files and stored runs, which can be very many. */
function childrenOf({ path, local }: PathPair): readonly Child[] {
  if (/\/(\.git|node_modules)$/.test(path) || existsSync(`${local}/history.jsonl`)) return [];
  return entriesOf(local).map((entry) => ({
    path: posix.join(path, entry.name),
    local: posix.join(local, entry.name),
    isDirectory: entry.isDirectory(),
  }));
}

/** None for a file, or for a directory of another user. */
function entriesOf(local: string): readonly Dirent[] {
  try {
    return readdirSync(local, { withFileTypes: true });
  } catch {
    return [];
  }
}
