// The FUSE requests for the data and the attributes of files.

import { constants as flags } from 'node:fs';
import { constants } from 'node:os';
import {
  encodeAttributes,
  encodeInit,
  encodeOpen,
  encodeSize,
  encodeSpace,
  type Handlers,
  type Reply,
  type Request,
  readTime,
  readUInt64,
} from '../fuse/protocol.ts';
import type { File, Inode } from '../model/inodes.ts';
import type { Range } from '../model/ranges.ts';
import type { Volume } from './volume.ts';

const { EFBIG, EOPNOTSUPP } = constants.errno;
const FILE_BYTES_MAX = 2 ** 43;
/** The bits of fuse_setattr_in.valid. */
const SET = { mode: 1, uid: 2, gid: 4, size: 8, accessed: 16, modified: 32, dropSetId: 2048 };
/** FUSE_WRITE_CACHE: the kernel writes back a page of a shared mapping. */
const FROM_MAPPING = 1;
/** FUSE_WRITE_KILL_SUIDGID */
const DROP_SET_ID = 4;
/** FUSE_FSYNC_FDATASYNC */
const DATA_ONLY = 1;
const KEEP_SIZE = 0x01;
const PUNCH_HOLE = 0x02;
const ZERO_RANGE = 0x10;
const ZEROING = PUNCH_HOLE | ZERO_RANGE;

/**
 * The current write with O_SYNC or O_DSYNC of each thread. The kernel follows it with a sync request
 * from the same thread, which lacks the range.
 */
type SyncWrites = Map<number, { readonly inodeId: number; readonly range: Range }>;

export function dataHandlers(volume: Volume): Handlers {
  const syncWrites: SyncWrites = new Map();
  const sync = ({ inodeId, pid, body, mustFail, mapped }: Request): Reply | Promise<Reply> => {
    const written = syncWrites.get(pid);
    syncWrites.delete(pid);
    const range = written?.inodeId === inodeId ? written.range : mapped;
    const isDataOnly = (body.readUInt32LE(8) & DATA_ONLY) !== 0;
    return volume.sync(volume.inode(inodeId), { isDataOnly, range }, pid, mustFail);
  };
  return {
    init: ({ body }) => encodeInit(body),
    statfs: () => encodeSpace(...volume.space()),
    getattr: ({ inodeId }) => encodeAttributes(volume.inode(inodeId)),
    setattr: (request) => setAttributes(volume, request),
    open: ({ inodeId }) => openFile(volume.file(inodeId)),
    release({ inodeId }) {
      const file = volume.file(inodeId);
      file.handles--;
      volume.tree.close(file);
      return 0;
    },
    read({ inodeId, body }) {
      const file = volume.file(inodeId);
      return (
        volume.admitRead(file) || file.content.read(readUInt64(body, 8), body.readUInt32LE(16))
      );
    },
    write: (request) => write(volume, request, syncWrites),
    fallocate: (request) => allocate(volume, request),
    fsync: sync,
    fsyncdir: sync,
  };
}

export function openFile(file: File): Buffer {
  const reply = encodeOpen(0, !file.isStale);
  file.isStale = false;
  file.handles++;
  return reply;
}

function setAttributes(volume: Volume, { inodeId, body }: Request): Reply {
  const inode = volume.inode(inodeId);
  const valid = body.readUInt32LE(0);
  if (valid & SET.size) {
    const size = readUInt64(body, 16);
    const error = size > FILE_BYTES_MAX ? EFBIG : volume.admit('metadata', inode);
    if (error !== 0) return error;
    volume.tree.resize(volume.file(inodeId), size);
  }
  if (valid & SET.accessed) inode.accessedNs = readTime(body, 32, 56);
  if (valid & SET.modified) inode.modifiedNs = readTime(body, 40, 60);
  if (valid & SET.mode) inode.mode = (inode.mode & flags.S_IFMT) | (body.readUInt32LE(68) & 0o7777);
  if (valid & SET.uid) inode.uid = body.readUInt32LE(76);
  if (valid & SET.gid) inode.gid = body.readUInt32LE(80);
  if (valid & SET.dropSetId) dropSetId(inode);
  volume.tree.changedAttributes(inode);
  return encodeAttributes(inode);
}

/** Without group execution, the set-group-ID bit grants nothing and stays. */
function dropSetId(inode: Inode): void {
  inode.mode &= inode.mode & flags.S_IXGRP ? ~0o6000 : ~0o4000;
}

function write(volume: Volume, { inodeId, pid, body }: Request, syncWrites: SyncWrites): Reply {
  const file = volume.file(inodeId);
  const offset = readUInt64(body, 8);
  const data = body.subarray(40);
  const end = offset + data.length;
  const [writeFlags, openFlags] = [body.readUInt32LE(20), body.readUInt32LE(32)];
  if (end > FILE_BYTES_MAX) return EFBIG;
  const error = volume.admit(writeFlags & FROM_MAPPING ? 'mapping' : 'data', file);
  if (error !== 0) return error;
  volume.tree.write(file, data, offset);
  if (writeFlags & DROP_SET_ID) dropSetId(file);
  if (openFlags & flags.O_DIRECT) volume.tree.writeBack(file, [offset, end]);
  // O_SYNC includes this bit. Threads outside our PID namespace all have the id 0.
  if (openFlags & flags.O_DSYNC && pid !== 0) {
    // A long write arrives in several requests.
    const start = Math.min(offset, syncWrites.get(pid)?.range[0] ?? offset);
    syncWrites.set(pid, { inodeId, range: [start, end] });
  }
  return encodeSize(data.length);
}

function allocate(volume: Volume, { inodeId, body }: Request): Reply {
  const file = volume.file(inodeId);
  const start = readUInt64(body, 8);
  const end = start + readUInt64(body, 16);
  const mode = body.readUInt32LE(24);
  if (mode & ~(KEEP_SIZE | ZEROING)) return EOPNOTSUPP;
  const change = mode & PUNCH_HOLE ? 'metadata' : 'allocation';
  const error = end > FILE_BYTES_MAX ? EFBIG : volume.admit(change, file);
  if (error !== 0) return error;
  if (mode & PUNCH_HOLE) volume.tree.punchHole(file, [start, end]);
  else if (mode & ZERO_RANGE) volume.tree.zeroRange(file, [start, end]);
  if (!(mode & PUNCH_HOLE)) volume.tree.preallocate(file, [start, end]);
  if (!(mode & KEEP_SIZE) && end > file.content.size) volume.tree.resize(file, end);
  return 0;
}

/** Whether a `setattr` changes the size. */
export function isResize({ body }: Request): boolean {
  return (body.readUInt32LE(0) & SET.size) !== 0;
}

/** Whether a write is the writeback of a mapped page. Its pid is then often a kernel thread's. */
export function isFromMapping({ body }: Request): boolean {
  return (body.readUInt32LE(20) & FROM_MAPPING) !== 0;
}
