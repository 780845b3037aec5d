// The system calls for files. Paths are absolute. Paths and names are raw bytes in Latin-1 strings.

import { constants } from 'node:fs';

/** A path or a file descriptor. */
export type Target = string | number;

export interface FileStatus {
  readonly device: number;
  readonly inode: number;
  readonly mode: number;
  readonly links: number;
  readonly uid: number;
  readonly gid: number;
  readonly size: number;
  readonly accessedNs: bigint;
  readonly modifiedNs: bigint;
  readonly changedNs: bigint;
  readonly createdNs: bigint;
}

export type AttributeChange = Partial<
  Pick<FileStatus, 'mode' | 'uid' | 'gid' | 'accessedNs' | 'modifiedNs'>
>;

/** `type` is one of the `UV_DIRENT_` constants. */
export type Entry = readonly [name: string, type: number];

/** Each throws a `FileFailure`. A position of -1 is the descriptor's own. */
export interface FileCalls {
  /** The caller selects the descriptor. */
  open(path: string, flags: number, mode: number, fd: number): void;
  close(fd: number): void;
  read(fd: number, length: number, position: number): Uint8Array;
  write(fd: number, bytes: Uint8Array, position: number): void;
  truncate(fd: number, size: number): void;
  sync(fd: number, isDataOnly?: boolean): void;
  stat(target: Target, follows: boolean): FileStatus;
  setAttributes(target: Target, follows: boolean, change: AttributeChange): void;
  /** Fails with `EACCES` if only the file's permissions prevent a write. */
  isReadOnly(path: string): boolean;
  isFull(path: string): boolean;
  /** Sorted by name. */
  list(path: string): Entry[];
  realpath(path: string): string;
  readlink(path: string): string;
  mkdir(path: string, mode: number): void;
  symlink(path: string, target: string): void;
  link(from: string, to: string): void;
  rename(from: string, to: string): void;
  unlink(path: string): void;
  rmdir(path: string): void;
}

export type FileCall = {
  [Name in keyof FileCalls]: [Name, ...Parameters<FileCalls[Name]>];
}[keyof FileCalls];

export type FileResult = { readonly value: unknown } | FileFailure;

/** Not an `Error`, because it is frequent and needs no stack. */
export class FileFailure {
  /** Such as `ENOENT`. */
  readonly code: string;
  /** With `EXDEV`, the device to which the path leads. With `EROFS`, the path of a refused write. */
  readonly outside: string | undefined;

  constructor(code: string, outside?: string) {
    this.code = code;
    this.outside = outside;
  }
}

/** The effective ids with which a process makes a call. */
export type User = Pick<FileStatus, 'uid' | 'gid'>;

/** The owner of a file that no container has created. Each process sees it as its own. */
export const OWNER = { uid: -1, gid: -1 };

const HOST_NS = 1_600_000_000n * 1_000_000_000n;
/** The host's timestamps and permissions differ between two copies of a program. */
export const HOST_TIMES = {
  accessedNs: HOST_NS,
  modifiedNs: HOST_NS,
  changedNs: HOST_NS,
  createdNs: HOST_NS,
};

export function hostMode(mode: number): number {
  return (mode & constants.S_IFMT) | (mode & 0o100 ? 0o755 : 0o644);
}

export function fail(code: string): never {
  throw new FileFailure(code);
}

export function perform(calls: FileCalls, [name, ...args]: FileCall): FileResult {
  try {
    return { value: Reflect.apply(calls[name], calls, args) };
  } catch (error) {
    if (error instanceof FileFailure) return error;
    throw error;
  }
}

/** Whether a normalized path is `root`, or below it. */
export function isWithin(path: string, root: string): boolean {
  return (
    path.startsWith(root) &&
    (path.length === root.length || path[root.length] === '/' || root === '/')
  );
}

export function toRaw(path: string | Uint8Array): string {
  if (typeof path === 'string' && Buffer.byteLength(path) === path.length) return path;
  return Buffer.from(path).toString('latin1');
}

export function fromRaw(path: string): Buffer {
  return Buffer.from(path, 'latin1');
}
