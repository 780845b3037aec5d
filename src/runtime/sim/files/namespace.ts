// Resolves the paths of one process through its mounts, as Linux does.

import { constants } from 'node:fs';
import { posix } from 'node:path';
import type { FaultyVolume } from '../../disk/model/faulty-volume.ts';
import { Directory, type Inode } from '../../disk/model/inodes.ts';
import { FileFailure, fail, isWithin } from './calls.ts';
import type { HostContent } from './host-content.ts';
import { HOST_STATE, innermost, namesOf, rebase, toContainer } from './paths.ts';
import { ACCESS, type Permissions } from './permissions.ts';
import type { OpenStore } from './stores.ts';
import type { FileMount, PathPair } from './types.ts';

/** Its paths are raw. */
export interface OpenMount extends FileMount {
  readonly store: OpenStore;
  readonly part: string;
  readonly root: Inode;
}

interface Mounted {
  /** Without symbolic links. */
  readonly path: string;
  readonly mount: OpenMount;
  readonly volume: FaultyVolume;
}

export interface Found extends Mounted {
  readonly inode: Inode;
}

/** A name that may not exist yet. */
export interface Location extends Mounted {
  readonly directory: Directory;
  readonly name: string;
  readonly inode: Inode | undefined;
}

const LINKS_MAX = 40;
const NAME_BYTES_MAX = 255;

export function isSymbolicLink({ mode }: Inode): boolean {
  return (mode & constants.S_IFMT) === constants.S_IFLNK;
}

export class Namespace {
  readonly host: HostContent;
  readonly permissions: Permissions;
  readonly #top: Location;
  readonly #aliases: readonly PathPair[];
  readonly #declared: readonly OpenMount[];
  readonly #mounts = new Map<string, OpenMount>();
  readonly #devices = new Map<FaultyVolume, number>();

  /** `mounts` are sorted, outermost first. Creates the missing mount points. */
  constructor(
    host: HostContent,
    mounts: readonly OpenMount[],
    aliases: readonly PathPair[],
    permissions: Permissions,
  ) {
    const mount = mounts[0] as OpenMount;
    const { volume } = mount.store;
    const { root } = volume.tree;
    this.host = host;
    this.permissions = permissions;
    this.#top = { path: '', mount, volume, directory: root, name: '', inode: root };
    this.#aliases = aliases;
    this.#declared = mounts.slice(1);
    for (const inner of this.#declared) {
      const parent = this.makeDirectories(posix.dirname(inner.path));
      const isDirectory = inner.root instanceof Directory;
      const point = isDirectory
        ? this.makeDirectories(inner.path).path
        : `${parent.path}/${posix.basename(inner.path)}`;
      this.#mounts.set(point, inner);
    }
  }

  /** For the setup of a container: ignores faults and read-only mounts. */
  makeDirectories(path: string): Location {
    return this.#walk(path, true, true);
  }

  deviceOf(volume: FaultyVolume): number {
    const device = this.#devices.get(volume) ?? this.#devices.size + 1;
    this.#devices.set(volume, device);
    return device;
  }

  holdsMount({ path }: Location): boolean {
    return [...this.#mounts.keys()].some((mount) => isWithin(mount, path));
  }

  /** The mount of the directory that holds a name. */
  mountAbove({ path }: Location): OpenMount {
    return innermost([...this.#mounts], posix.dirname(path), ([at]) => at)?.[1] ?? this.#top.mount;
  }

  entries({ path, volume, inode }: Location): Map<string, Inode> {
    if (!(inode instanceof Directory)) fail('ENOTDIR');
    const entries = new Map(this.host.entries(volume.tree, inode));
    for (const [point, { root }] of this.#mounts)
      if (posix.dirname(point) === (path || '/')) entries.set(posix.basename(point), root);
    return entries;
  }

  /** The result for a local path is local too, so that it can be compared with `__dirname`. */
  realpath(path: string): string {
    const real = this.find(path, true).path || '/';
    const alias = innermost(this.#aliases, path, ({ local }) => local);
    return alias && isWithin(real, alias.path) ? rebase(real, alias.path, alias.local) : real;
  }

  /** `follows` applies to a symbolic link at the end of the path. */
  find(path: string, follows: boolean): Location & Found {
    const { inode = fail('ENOENT'), ...location } = this.locate(path, follows);
    if (path.endsWith('/') && !(inode instanceof Directory)) fail('ENOTDIR');
    return { ...location, inode };
  }

  locate(path: string, follows: boolean): Location {
    return this.#walk(toContainer(this.#aliases, path), follows, false);
  }

  #walk(path: string, follows: boolean, creates: boolean): Location {
    const rest = namesOf(path);
    const trail: Location[] = [];
    let links = 0;
    for (let name = rest.shift(); name !== undefined; name = rest.shift()) {
      const parent = trail.at(-1) ?? this.#top;
      const { inode: directory = fail('ENOENT') } = parent;
      if (!(directory instanceof Directory)) fail('ENOTDIR');
      this.permissions.check(parent as Found, ACCESS.search);
      if (name === '..') trail.pop();
      if (name === '.' || name === '..') continue;
      if (parent === this.#top && !creates) this.#checkSimulated(['', name, ...rest].join('/'));
      const child = this.#child(parent, directory, name, creates);
      const { inode } = child;
      if (inode !== undefined && isSymbolicLink(inode) && (follows || rest.length > 0)) {
        if (++links > LINKS_MAX) fail('ELOOP');
        if (inode.target.startsWith('/')) trail.length = 0;
        rest.unshift(...namesOf(toContainer(this.#aliases, inode.target)));
      } else trail.push(child);
    }
    return trail.at(-1) ?? this.#top;
  }

  /** The worker implements the devices. */
  #checkSimulated(path: string): void {
    if (HOST_STATE.test(path) && !this.#declared.some((mount) => isWithin(path, mount.path)))
      throw new FileFailure('EXDEV', path);
  }

  #child(parent: Location, directory: Directory, name: string, creates: boolean): Location {
    if (name.length > NAME_BYTES_MAX) fail('ENAMETOOLONG');
    const path = `${parent.path}/${name}`;
    const mounted = this.#mounts.get(path);
    const mount = mounted ?? parent.mount;
    const { volume } = mount.store;
    let inode = mounted?.root ?? this.host.child(volume.tree, { directory, name });
    if (creates) inode ??= this.host.addDirectory(volume.tree, { directory, name });
    return { path, mount, volume, directory, name, inode };
  }
}
