// The system calls of one process on the simulated disk, with the checks and errors of Linux.

import { constants } from 'node:fs';
import { constants as system } from 'node:os';
import type { FileDecision } from '../../abilities/points.ts';
import type { Change, FaultyVolume } from '../../disk/model/faulty-volume.ts';
import type { FileChange } from '../../disk/model/file-change.ts';
import { Directory, File, type Inode, pathOf } from '../../disk/model/inodes.ts';
import type { Range } from '../../disk/model/ranges.ts';
import {
  type AttributeChange,
  type Entry,
  type FileCalls,
  FileFailure,
  type FileStatus,
  fail,
  isWithin,
  type Target,
} from './calls.ts';
import { type Found, isSymbolicLink, type Location, type Namespace } from './namespace.ts';
import { ACCESS } from './permissions.ts';

export interface OpenFile extends Found {
  readonly flags: number;
  position: number;
  /** The bytes of its latest write. */
  written?: Range;
}

type Decide = (volume: FaultyVolume, change: FileChange) => FileDecision;

const { O_APPEND, O_CREAT, O_DIRECT, O_DIRECTORY, O_EXCL, O_NOFOLLOW, O_RDWR, O_TRUNC, O_WRONLY } =
  constants;
const { S_IFDIR, S_IFLNK, S_IFMT, S_IFREG } = constants;
const PERMISSIONS = 0o7777;
const FILE_BYTES_MAX = 2 ** 32;
const DIRECTORY_BYTES = 4096;
const ENTRY_TYPES = { file: 1, directory: 2, link: 3 };

export function isWritable(flags: number): boolean {
  return (flags & (O_WRONLY | O_RDWR)) !== 0;
}

export class FileSystem implements FileCalls {
  readonly descriptors = new Map<number, OpenFile>();
  /** Paths that may be written even in a read-only mount. */
  readonly exempt = new Set<string>();
  readonly #names: Namespace;
  readonly #decide: Decide;

  constructor(names: Namespace, decide: Decide) {
    this.#decide = decide;
    this.#names = names;
  }

  open(path: string, flags: number, mode: number, fd: number): void {
    const creates = (flags & O_CREAT) !== 0;
    const isExclusive = creates && (flags & O_EXCL) !== 0;
    const follows = !isExclusive && (flags & O_NOFOLLOW) === 0;
    const location = creates ? this.#names.locate(path, follows) : this.#names.find(path, follows);
    if (creates && path.endsWith('/')) fail('EISDIR');
    const { volume, inode: existing } = location;
    if (existing !== undefined && isExclusive) fail('EEXIST');
    const inode = existing ?? this.#create(location, S_IFREG | (mode & PERMISSIONS));
    if (isSymbolicLink(inode)) fail('ELOOP');
    if (inode instanceof Directory && (creates || isWritable(flags))) fail('EISDIR');
    if (inode instanceof File && flags & O_DIRECTORY) fail('ENOTDIR');
    const { permissions } = this.#names;
    if (existing && !(flags & O_WRONLY)) permissions.check({ ...location, inode }, ACCESS.read);
    if (isWritable(flags) || flags & O_TRUNC) {
      this.#checkWritable(location);
      if (existing) permissions.check({ ...location, inode }, ACCESS.write);
      this.#names.host.changed(inode, 'all');
    }
    if (existing instanceof File && flags & O_TRUNC) {
      this.#admit(volume, 'metadata', { name: 'truncate', path: inode.path, inode });
      volume.tree.resize(existing, 0);
    }
    inode.lookups++;
    this.descriptors.set(fd, { ...location, inode, flags, position: 0 });
  }

  close(fd: number): void {
    const { volume, inode } = this.#opened(fd);
    this.descriptors.delete(fd);
    if (inode instanceof File) volume.tree.close(inode);
    inode.lookups--;
    volume.tree.collect(inode);
  }

  read(fd: number, length: number, position: number): Uint8Array {
    const open = this.#opened(fd);
    const { volume, inode, flags } = open;
    if (flags & O_WRONLY) fail('EBADF');
    if (!(inode instanceof File)) fail('EISDIR');
    const bytes = inode.content.read(position < 0 ? open.position : position, length);
    if (bytes.length > 0) check(volume.admitRead(inode));
    if (position < 0) open.position += bytes.length;
    return bytes;
  }

  write(fd: number, bytes: Uint8Array, position: number): void {
    const open = this.#opened(fd);
    const { volume, inode, flags } = open;
    if (!(inode instanceof File && isWritable(flags))) fail('EBADF');
    if (bytes.length === 0) return;
    const requested = position < 0 ? open.position : position;
    const offset = flags & O_APPEND ? inode.content.size : requested;
    if (offset + bytes.length > FILE_BYTES_MAX) fail('EFBIG');
    this.#admit(volume, 'data', { name: 'write', path: inode.path, inode });
    volume.tree.write(inode, Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length), offset);
    open.written = [offset, offset + bytes.length];
    if (flags & O_DIRECT) volume.tree.writeBack(inode, open.written);
    if (position < 0) open.position = offset + bytes.length;
  }

  truncate(fd: number, size: number): void {
    const { volume, inode, flags } = this.#opened(fd);
    if (!(inode instanceof File && isWritable(flags))) fail('EINVAL');
    if (size > FILE_BYTES_MAX) fail('EFBIG');
    this.#admit(volume, 'metadata', { name: 'truncate', path: inode.path, inode });
    volume.tree.resize(inode, size);
  }

  /** Only checks the descriptor. The sync itself takes time: see `NodeDisk.beginSync`. */
  sync(fd: number): void {
    this.#opened(fd);
  }

  stat(target: Target, follows: boolean): FileStatus {
    const { volume, inode } = this.#find(target, follows);
    const { id, mode, links, uid, gid, accessedNs, modifiedNs, changedNs, createdNs } = inode;
    const device = this.#names.deviceOf(volume);
    const size = sizeOf(inode);
    return {
      device,
      inode: id,
      mode,
      links,
      uid,
      gid,
      size,
      accessedNs,
      modifiedNs,
      changedNs,
      createdNs,
    };
  }

  setAttributes(target: Target, follows: boolean, { mode, ...rest }: AttributeChange): void {
    const found = this.#find(target, follows);
    const { volume, inode } = found;
    this.#checkWritable(found);
    this.#names.permissions.checkChange(found, rest);
    this.#names.host.changed(inode, inode instanceof Directory ? 'entries' : 'all');
    Object.assign(inode, rest);
    if (mode !== undefined) inode.mode = (inode.mode & S_IFMT) | (mode & PERMISSIONS);
    volume.tree.changedAttributes(inode);
  }

  isReadOnly(path: string): boolean {
    const found = this.#names.find(path, true);
    if (found.mount.access === 'read') return true;
    this.#names.permissions.check(found, ACCESS.write);
    return false;
  }

  isFull(path: string): boolean {
    return this.#names.find(path, true).volume.isFull;
  }

  list(path: string): Entry[] {
    const found = this.#names.find(path, true);
    this.#names.permissions.check(found, ACCESS.read);
    return [...this.#names.entries(found)]
      .map(([name, child]): Entry => [name, typeOf(child)])
      .sort(([a], [b]) => (a < b ? -1 : 1));
  }

  realpath(path: string): string {
    return this.#names.realpath(path);
  }

  readlink(path: string): string {
    const { inode } = this.#find(path, false);
    return isSymbolicLink(inode) ? inode.target : fail('EINVAL');
  }

  mkdir(path: string, mode: number): void {
    const location = this.#names.locate(path, false);
    if (location.inode !== undefined) fail('EEXIST');
    this.#create(location, S_IFDIR | (mode & PERMISSIONS));
  }

  symlink(path: string, target: string): void {
    if (target === '') fail('ENOENT');
    this.#create(this.#vacant(path), S_IFLNK | 0o777).target = target;
  }

  link(from: string, to: string): void {
    const { mount, volume, inode } = this.#find(from, false);
    const location = this.#vacant(to);
    const { directory, name } = location;
    this.#changeName(location);
    if (location.mount !== mount) fail('EXDEV');
    if (inode instanceof Directory) fail('EPERM');
    const target = pathOf({ directory, name });
    this.#admit(volume, 'metadata', { name: 'link', path: inode.path, target, inode });
    volume.tree.setNames({ directory, name, inode });
  }

  rename(from: string, to: string): void {
    const [source, target] = [this.#names.locate(from, false), this.#names.locate(to, false)];
    if (target.mount.access === 'refuse' && source.inode !== undefined) this.#checkWritable(target);
    if (this.#names.mountAbove(source) !== this.#names.mountAbove(target)) fail('EXDEV');
    const { volume, inode = fail('ENOENT') } = source;
    const isDirectory = inode instanceof Directory;
    if (!isDirectory && (from.endsWith('/') || to.endsWith('/'))) fail('ENOTDIR');
    if (inode === target.inode) return;
    if (this.#names.holdsMount(source) || this.#names.holdsMount(target)) fail('EBUSY');
    this.#changeName(source);
    this.#changeName(target);
    if (isWithin(target.path, source.path)) fail('EINVAL');
    if (isWithin(source.path, target.path)) fail('ENOTEMPTY');
    if (target.inode !== undefined) this.#checkRemovable(target, isDirectory);
    const paths = { path: pathOf(source), target: pathOf(target) };
    this.#admit(volume, 'metadata', { name: 'rename', ...paths, inode });
    volume.tree.setNames(
      { directory: source.directory, name: source.name, inode: null },
      { directory: target.directory, name: target.name, inode },
    );
  }

  unlink(path: string): void {
    this.#remove(path, false);
  }

  rmdir(path: string): void {
    this.#remove(path, true);
  }

  #remove(path: string, isDirectory: boolean): void {
    const location = this.#names.find(path, false);
    const { volume, inode, directory, name } = location;
    this.#changeName(location);
    this.#checkRemovable(location, isDirectory);
    if (this.#names.holdsMount(location)) fail('EBUSY');
    const operation = isDirectory ? 'rmdir' : 'remove';
    this.#admit(volume, 'metadata', { name: operation, path: pathOf(location), inode });
    volume.tree.setNames({ directory, name, inode: null });
  }

  #checkRemovable(location: Location, asDirectory: boolean): void {
    if (location.inode instanceof Directory !== asDirectory)
      fail(asDirectory ? 'ENOTDIR' : 'EISDIR');
    if (asDirectory && this.#names.entries(location).size > 0) fail('ENOTEMPTY');
  }

  #checkWritable({ mount, path }: Found | Location): void {
    if (mount.access === 'write' || this.exempt.has(path)) return;
    throw new FileFailure('EROFS', mount.access === 'refuse' ? path : undefined);
  }

  /** Must precede the creation, removal or replacement of a name. */
  #changeName(location: Location): void {
    this.#checkWritable(location);
    this.#names.permissions.checkName(location);
    this.#names.host.changed(location.directory, 'entries');
    this.#names.host.changed(location.inode, 'all');
  }

  #create(location: Location, mode: number): Inode {
    const { volume, directory, name } = location;
    this.#changeName(location);
    const operation = (mode & S_IFMT) === S_IFDIR ? 'mkdir' : 'create';
    this.#admit(volume, 'allocation', { name: operation, path: pathOf({ directory, name }) });
    const inode = volume.tree.create({ mode, ...this.#names.permissions.creator });
    volume.tree.setNames({ directory, name, inode });
    return inode;
  }

  /** Throws if a fault prevents the change. A stopped process never receives that error. */
  #admit(volume: FaultyVolume, kind: Change, change: FileChange): void {
    if (this.#decide(volume, change) === 'stop') fail('EIO');
    check(volume.admit(kind, change.inode ?? change));
  }

  #vacant(path: string): Location {
    const location = this.#names.locate(path, false);
    if (location.inode !== undefined) fail('EEXIST');
    return path.endsWith('/') ? fail('ENOENT') : location;
  }

  #find(target: Target, follows: boolean): Found {
    if (typeof target === 'number') return this.#opened(target);
    return this.#names.find(target, follows || target.endsWith('/'));
  }

  #opened(fd: number): OpenFile {
    return this.descriptors.get(fd) ?? fail('EBADF');
  }
}

/** Throws the error that a fault has injected. */
function check(errorNumber: number): void {
  if (errorNumber !== 0) fail(errorNumber === system.errno.ENOSPC ? 'ENOSPC' : 'EIO');
}

function sizeOf(inode: Inode): number {
  if (inode instanceof File) return inode.content.size;
  return inode instanceof Directory ? DIRECTORY_BYTES : inode.target.length;
}

function typeOf(inode: Inode): number {
  if (inode instanceof File) return ENTRY_TYPES.file;
  return inode instanceof Directory ? ENTRY_TYPES.directory : ENTRY_TYPES.link;
}
