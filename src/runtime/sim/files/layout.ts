// Selects the files that a process sees: those of a container, or those of this machine.

import { existsSync, realpathSync } from 'node:fs';
import { homedir } from 'node:os';
import { posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { packageDirectories, packageRootOf } from '../../../base/node-package.ts';
import type { Mount } from '../../deployment/volumes.ts';
import type { ServerProcess } from '../../implementation.ts';
import type { NodeCommand } from '../nodejs/types.ts';
import { isWithin } from './calls.ts';
import { imageContent, imageDirectories } from './image-content.ts';
import { grantedPaths, OPEN_DIRECTORIES } from './image-owners.ts';
import { innermost, namesOf, rebase } from './paths.ts';
import type { FileLayout, FileMount, PathPair, Store } from './types.ts';
import { type Copies, hostMount, volumeMounts } from './volume-mounts.ts';

export interface LayoutParts {
  readonly process: ServerProcess;
  readonly command: NodeCommand;
  readonly mounts: readonly Mount[];
  readonly copies: Copies;
  readonly hostname: string;
  /** See `omittedFiles`. */
  readonly omitted: readonly string[];
}

/** The host's directories that stand in for those of a base image. */
const SYSTEM = ['/bin', '/etc', '/lib', '/usr'];
/** Directories that start empty for every server. */
const PRIVATE = ['/home/node', '/root', '/run', '/tmp', '/var/log', '/var/tmp'];
const EMPTY_IN_IMAGE = ['/mnt', '/opt', '/srv', '/var/cache', '/var/lib', '/var/lock', '/var/run'];
const HOST_ROOT = hostMount('/', '/', 'layer', 'refuse');
const HOSTNAME_FILE = '/etc/hostname';
const TEMPORARY = '/ordeal-tmp';

/** For a process that never runs in a container, such as the clients. It reads the host's /tmp. */
export const HOST_LAYOUT: FileLayout = {
  mounts: [HOST_ROOT, emptyMount(TEMPORARY, 'tmpfs')],
  temporary: TEMPORARY,
};

export function layoutOf(parts: LayoutParts): FileLayout {
  const { process, command, mounts, copies } = parts;
  const base = command.container === undefined ? programLayout(parts) : containerLayout(parts);
  const tmpfs = Object.entries({ '/dev/shm': '', ...process.container?.tmpfs }).map(
    ([path, options]): FileMount => ({
      ...emptyMount(posix.resolve('/', path), 'tmpfs'),
      access: options.split(',').includes('ro') ? 'read' : 'write',
    }),
  );
  const volumes = mounts.flatMap((mount) =>
    volumeMounts(mount, copies, () => imageContent(process, command, mounts, mount.path)),
  );
  return {
    ...base,
    mounts: [
      ...base.mounts,
      ...volumes.filter(({ isNested }) => isNested),
      ...tmpfs,
      ...volumes.filter(({ isNested }) => !isNested),
    ],
    files: { ...base.files, ...process.files },
  };
}

function containerLayout({ process, command, mounts, hostname, omitted }: LayoutParts): FileLayout {
  const directories = command.container?.directories ?? [];
  const access = process.container?.isReadOnly === true ? 'read' : 'write';
  const aliases = directories.flatMap(({ path, local }) =>
    spellingsOf(local).map((spelling) => ({ path, local: spelling })),
  );
  const packages = codeDirectories(command).filter(
    (one) => !aliases.some(({ path, local }) => isWithin(one, local) || isWithin(path, one)),
  );
  const content = [
    ...SYSTEM.map((path) => ({ path, local: path })),
    ...directories,
    // This hides the host's file, which may be a symbolic link.
    { path: HOSTNAME_FILE, local: `${HOSTNAME_FILE}.absent-from-image` },
  ];
  const fromEngine = Object.entries({ [HOSTNAME_FILE]: `${hostname}\n`, '/.dockerenv': '' });
  const isVisible = (path: string): boolean =>
    !('source' in (innermost(mounts, path, (mount) => mount.path)?.volume ?? {})) &&
    !Object.keys(process.container?.tmpfs ?? {}).some((root) => isWithin(path, root));
  const targets = [...mounts.map(({ path }) => path), ...Object.keys(process.files)];
  return {
    mounts: [
      { path: '/', store: { id: '/', kind: 'layer', content, omitted }, access },
      ...packages.map((path) => hostMount(path, path, 'layer', access)),
    ],
    files: Object.fromEntries(fromEngine.filter(([path]) => isVisible(path))),
    granted: [...OPEN_DIRECTORIES, ...grantedPaths(process), ...Object.keys(process.files)],
    aliases: [...neighbourAliases(command, targets, packages), ...aliases],
    directories: [...PRIVATE, ...EMPTY_IN_IMAGE, ...imageDirectories(process, command)].filter(
      isVisible,
    ),
  };
}

/** A program in /app also reaches the volume /data as `join(__dirname, '../data')`. */
function neighbourAliases(
  { file, cwd, container }: NodeCommand,
  targets: readonly string[],
  packages: readonly string[],
): PathPair[] {
  const directories = container?.directories ?? [];
  const home = innermost(directories, file, ({ local }) => local) ?? { path: '/', local: cwd };
  return targets
    .map((path) => ({ path, local: posix.resolve(home.local, posix.relative(home.path, path)) }))
    .filter(({ local }) => ![file, ...packages].some((code) => isWithin(code, local)))
    .filter(({ local }) => !directories.some((one) => isWithin(local, one.local)))
    .filter(({ path, local }) => !PRIVATE.some((one) => local === one + path));
}

/**
 * A program without a container of its own. As in the process runtime, all nodes share its package,
 * and it can read the files around that package and those that its definition names.
 */
function programLayout({ process, command }: LayoutParts): FileLayout {
  const hidden = [...PRIVATE, '/data', '/var/run', homedir()]
    .flatMap(spellingsOf)
    .filter((path) => path !== '/');
  const hiderOf = (path: string): string | undefined => innermost(hidden, path, (one) => one);
  const projects = codeDirectories(command).flatMap((path) => {
    const hider = hiderOf(path);
    return hider === undefined ? [] : posix.join(hider, namesOf(rebase(path, hider, '/'))[0] ?? '');
  });
  const root = packageRootOf(command.file);
  const named = [...command.args, ...Object.values(command.env)]
    .flatMap((text) => [text, ...text.split(/[\s="]/)])
    .filter((word) => word.startsWith('/') && existsSync(word))
    .map((path) => posix.resolve(path))
    .filter((path) => ![undefined, path, '/data'].includes(hiderOf(path)));
  const shown = [...projects, ...named].filter((path) => !isWithin(path, root));
  // Docker mounts the package of a `nodeProgram` read-only, and the process runtime does not.
  const access = process.sources.some(({ kind }) => kind === 'node') ? 'refuse' : 'write';
  return {
    mounts: [
      HOST_ROOT,
      // Some are symbolic links to others, such as /tmp on macOS.
      ...hidden.map((path) => ({ ...emptyMount(spellingsOf(path).at(-1) ?? path, 'layer'), path })),
      ...shown.map((path) => hostMount(path, path, 'layer', 'refuse')),
      hostMount(root, root, 'shared', access),
    ],
  };
}

/** The directories from which the program, and Ordeal's part of its thread, load modules. */
function codeDirectories({ file, cwd }: NodeCommand): string[] {
  const roots = new Set([file, fileURLToPath(import.meta.url)].map(packageRootOf));
  const all = [...new Set([cwd, ...[...roots].flatMap(packageDirectories)].flatMap(spellingsOf))];
  return all.filter((path) => path !== '/' && (roots.has(path) || !PRIVATE.includes(path)));
}

function spellingsOf(path: string): string[] {
  return existsSync(path) ? [...new Set([path, realpathSync(path)])] : [path];
}

function emptyMount(path: string, kind: Store['kind']): FileMount {
  return { path, store: { id: path, kind, content: [] }, access: 'write' };
}
