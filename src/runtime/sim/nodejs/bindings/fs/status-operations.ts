// The functions of the `fs` binding that read and change the attributes of files.

import { constants } from 'node:fs';
import {
  type AttributeChange,
  FileFailure,
  type FileStatus,
  fail,
  OWNER,
  type Target,
} from '../../../files/calls.ts';
import type { Internal } from '../internals.ts';
import type { Router } from './router.ts';
import { attempt, type Operation, type Path, reported, type Steps } from './steps.ts';

const BLOCK_BYTES = 4096;
const DISK_BLOCKS = 2 ** 24;
const EXT4_MAGIC = 0xef53;
const SECOND_NS = 1_000_000_000n;

export function isDirectory({ mode }: FileStatus): boolean {
  return (mode & constants.S_IFMT) === constants.S_IFDIR;
}

export function statusOperations(router: Router, native: Internal): Record<string, Operation> {
  const { call } = router;
  const skipsNotDirectory = detectSkipsNotDirectory(native);
  const statusOf = (path: Path): Steps<FileStatus> => call('stat', router.path(path), true);
  function* stat(target: Target, follows: boolean, isBig: boolean, throws = true): Steps<unknown> {
    const status = yield* attempt(call('stat', target, follows));
    if (!(status instanceof FileFailure)) return encodeStatus(status, isBig);
    const isMissing =
      status.code === 'ENOENT' || (follows && skipsNotDirectory && status.code === 'ENOTDIR');
    if (throws || !isMissing) throw status;
    return undefined;
  }
  function* access(path: Path, wanted: number): Steps {
    const status = yield* statusOf(path);
    if (wanted & constants.X_OK && !(status.mode & 0o111 || isDirectory(status))) fail('EACCES');
    if (wanted & constants.W_OK && (yield* call('isReadOnly', router.path(path)))) fail('EROFS');
  }
  const change = (syscall: string, path: Path, follows: boolean, values: AttributeChange): Steps =>
    reported(syscall, call('setAttributes', router.path(path), follows, values), path);
  const changeOpen = (syscall: string, fd: number, values: AttributeChange): Steps =>
    reported(syscall, call('setAttributes', router.fd(fd), true, values));
  return {
    stat: (path, isBig, _request, throws) =>
      reported('stat', stat(router.path(path), true, isBig, throws), path),
    lstat: (path, isBig, _request, throws) =>
      reported('lstat', stat(router.path(path), false, isBig, throws), path),
    fstat: (fd, isBig) => reported('fstat', stat(router.fd(fd), true, isBig)),
    *statfs(path, isBig) {
      const free = (yield* reported('statfs', call('isFull', router.path(path)), path))
        ? 0
        : DISK_BLOCKS;
      // Newer versions report the fragment size too.
      const sizes = native.statFsValues.length > 7 ? [BLOCK_BYTES, BLOCK_BYTES] : [BLOCK_BYTES];
      return encode([EXT4_MAGIC, ...sizes, DISK_BLOCKS, free, free, DISK_BLOCKS, free], isBig);
    },
    access: (path, mode) => reported('access', access(path, mode), path),
    *existsSync(path) {
      return !((yield* attempt(statusOf(path))) instanceof FileFailure);
    },
    // Some versions pass the binding itself before the path.
    *internalModuleStat(...args) {
      const status = yield* attempt(statusOf(args.at(-1)));
      return status instanceof FileFailure ? -2 : Number(isDirectory(status));
    },
    chmod: (path, mode) => change('chmod', path, true, { mode }),
    fchmod: (fd, mode) => changeOpen('fchmod', fd, { mode }),
    chown: (path, uid, gid) => change('chown', path, true, owner(uid, gid)),
    lchown: (path, uid, gid) => change('lchown', path, false, owner(uid, gid)),
    fchown: (fd, uid, gid) => changeOpen('fchown', fd, owner(uid, gid)),
    utimes: (path, accessed, modified) => change('utime', path, true, times(accessed, modified)),
    lutimes: (path, accessed, modified) => change('lutime', path, false, times(accessed, modified)),
    futimes: (fd, accessed, modified) => changeOpen('futime', fd, times(accessed, modified)),
  };
}

/** Whether `throwIfNoEntry` also applies to a path that leads through a file. */
function detectSkipsNotDirectory(native: Internal): boolean {
  try {
    return native.stat(`${process.execPath}/entry`, false, undefined, false) === undefined;
  } catch {
    return false;
  }
}

function encodeStatus(status: FileStatus, isBig: boolean): ArrayBufferView {
  const { device, mode, links, uid, gid, inode, size, accessedNs, modifiedNs, changedNs } = status;
  const sectors = Math.ceil(size / BLOCK_BYTES) * (BLOCK_BYTES / 512);
  const fields: (number | bigint)[] = [
    device,
    mode,
    links,
    uid === OWNER.uid ? (process.geteuid?.() ?? 0) : uid,
    gid === OWNER.gid ? (process.getegid?.() ?? 0) : gid,
    0,
    BLOCK_BYTES,
    inode,
    size,
    sectors,
  ];
  for (const ns of [accessedNs, modifiedNs, changedNs, status.createdNs])
    fields.push(ns / SECOND_NS, ns % SECOND_NS);
  return encode(fields, isBig);
}

function encode(fields: readonly (number | bigint)[], isBig: boolean): ArrayBufferView {
  return isBig ? new BigInt64Array(fields.map(BigInt)) : new Float64Array(fields.map(Number));
}

/** -1 leaves a value unchanged. */
function owner(uid: number, gid: number): AttributeChange {
  return { ...((uid | 0) !== -1 && { uid }), ...((gid | 0) !== -1 && { gid }) };
}

function times(accessedSeconds: number, modifiedSeconds: number): AttributeChange {
  const toNs = (seconds: number): bigint => BigInt(Math.round(seconds * 1e6)) * 1000n;
  return { accessedNs: toNs(accessedSeconds), modifiedNs: toNs(modifiedSeconds) };
}
