// Fills simulated trees with the host's files, each at its first use. The host is only read.

import {
  constants,
  lstatSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  type Stats,
  statSync,
} from 'node:fs';
import { posix } from 'node:path';
import { Directory, type Inode, type Place } from '../../disk/model/inodes.ts';
import type { Tree } from '../../disk/model/tree.ts';
import { fail, fromRaw, HOST_TIMES, hostMode, OWNER } from './calls.ts';
import { ChangeLog, type Extent } from './change-log.ts';
import { MemoryFile } from './memory-file.ts';
import { namesOf } from './paths.ts';
import type { PathPair } from './types.ts';

export const NEW_DIRECTORY = { mode: constants.S_IFDIR | 0o755, ...OWNER };

/** All paths are raw. */
export class HostContent {
  readonly changes = new ChangeLog();
  readonly #origins = new WeakMap<Inode, string>();
  /** The host's entries that a directory has not copied yet. */
  readonly #pending = new WeakMap<Directory, Set<string>>();

  /** Puts a file or directory of the host into a new tree. */
  graft(tree: Tree, { path, local }: PathPair): void {
    if (path === '/') {
      this.#origins.set(tree.root, local);
      return;
    }
    const directory = this.provide(tree, posix.dirname(path));
    if (!(directory instanceof Directory)) return;
    const name = posix.basename(path);
    this.#pendingOf(directory).delete(name);
    this.#copy(tree, { directory, name }, local, statSync);
    this.changed(directory, 'entries');
  }

  /** Leaves an entry of a grafted directory out of a new tree. */
  omit(tree: Tree, path: string): void {
    const directory = this.provide(tree, posix.dirname(path));
    if (directory instanceof Directory) this.#pendingOf(directory).delete(posix.basename(path));
  }

  /** Zero if the inode is not from the host. */
  originalMode(inode: Inode): number {
    const origin = this.#origins.get(inode);
    return origin === undefined ? 0 : (ifReadable(() => statSync(fromRaw(origin)).mode) ?? 0);
  }

  /** Returns the inode at a path of a tree. Missing names become durable directories. */
  provide(tree: Tree, path: string): Inode {
    let inode: Inode = tree.root;
    for (const name of namesOf(path)) {
      if (!(inode instanceof Directory)) fail('ENOTDIR');
      const place: Place = { directory: inode, name };
      inode = this.child(tree, place) ?? this.addDirectory(tree, place);
    }
    return inode;
  }

  addDirectory(tree: Tree, place: Place): Inode {
    this.changed(place.directory, 'entries');
    return tree.adopt(place, NEW_DIRECTORY);
  }

  child(tree: Tree, place: Place): Inode | undefined {
    const { directory, name } = place;
    const origin = this.#origins.get(directory);
    if (origin !== undefined && this.#pendingOf(directory).delete(name))
      this.#copy(tree, place, posix.join(origin, name), lstatSync);
    return directory.entries.get(name);
  }

  entries(tree: Tree, directory: Directory): ReadonlyMap<string, Inode> {
    for (const name of this.#pendingOf(directory)) this.child(tree, { directory, name });
    return directory.entries;
  }

  /** Stops workers from reading the original of this inode. */
  changed(inode: Inode | undefined, extent: Extent): void {
    const origin = inode && this.#origins.get(inode);
    if (origin !== undefined) this.changes.add(origin, extent);
  }

  #pendingOf(directory: Directory): Set<string> {
    const origin = this.#origins.get(directory);
    if (origin === undefined) return new Set();
    const names =
      this.#pending.get(directory) ??
      new Set(ifReadable(() => readdirSync(fromRaw(origin), 'latin1').sort()));
    this.#pending.set(directory, names);
    return names;
  }

  /** Leaves out sockets, pipes and devices. */
  #copy(tree: Tree, place: Place, origin: string, stat: (path: Buffer) => Stats): void {
    const path = fromRaw(origin);
    const stats = ifReadable(() => stat(path));
    if (!(stats?.isFile() || stats?.isDirectory() || stats?.isSymbolicLink())) return;
    const read = (): Buffer => ifReadable(() => readFileSync(path)) ?? fail('EACCES');
    const data = new MemoryFile({ size: stats.size, read });
    const inode = tree.adopt(place, { mode: hostMode(stats.mode), ...OWNER }, data);
    Object.assign(inode, HOST_TIMES);
    if (stats.isSymbolicLink()) inode.target = readlinkSync(path, 'latin1');
    this.#origins.set(inode, origin);
  }
}

function ifReadable<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
