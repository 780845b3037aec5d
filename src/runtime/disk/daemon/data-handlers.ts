// The FUSE requests for the data and the attributes of files.

import { constants as flags } from 'node:fs';
import { constants } from 'node:os';
import {
  encodeAttributes,
  encodeInit,
  encodeOpen,
  encodeSpace,
  encodeWritten,
  type Handlers,
  type Reply,
  type Request,
  readTime,
  readUInt64,
  WRITE_BYTES_MAX,
} from '../fuse/protocol.ts';
import type { File } from '../model/inodes.ts';
import type { Volume } from './volume.ts';

const { EFBIG, EOPNOTSUPP } = constants.errno;
const FILE_BYTES_MAX = 2 ** 43;
/** The bits of fuse_setattr_in.valid. */
const SET = { mode: 1, uid: 2, gid: 4, size: 8, accessed: 16, modified: 32 };
/** FUSE_WRITE_CACHE: the kernel writes back a page of a shared mapping. */
const FROM_MAPPING = 1;
const KEEP_SIZE = 0x01;
const PUNCH_HOLE = 0x02;
const ZERO_RANGE = 0x10;
const ZEROING = PUNCH_HOLE | ZERO_RANGE;

export function dataHandlers(volume: Volume): Handlers {
  const sync = ({ inodeId, pid }: Request): Reply | Promise<Reply> =>
    volume.sync(volume.inode(inodeId), pid);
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
    write: (request) => write(volume, request),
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
  inode.changedNs = volume.tree.medium.wallNs();
  return encodeAttributes(inode);
}

/** For O_SYNC and O_DSYNC, the kernel follows it with a sync request. */
function write(volume: Volume, { inodeId, body }: Request): Reply {
  const file = volume.file(inodeId);
  const offset = readUInt64(body, 8);
  const data = body.subarray(40);
  if (offset + data.length > FILE_BYTES_MAX) return EFBIG;
  const error = volume.admit(body.readUInt32LE(20) & FROM_MAPPING ? 'mapping' : 'data', file);
  if (error !== 0) return error;
  volume.tree.write(file, data, offset);
  // A direct write is in the device's cache, which a sync of any file flushes.
  if (body.readUInt32LE(32) & flags.O_DIRECT) volume.tree.writeBack(file);
  return encodeWritten(data.length);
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
  const zeroedEnd = mode & ZEROING ? Math.min(end, file.content.size) : start;
  for (let offset = start; offset < zeroedEnd; offset += WRITE_BYTES_MAX) {
    volume.tree.write(file, Buffer.alloc(Math.min(WRITE_BYTES_MAX, zeroedEnd - offset)), offset);
  }
  // In ext4, zeroing a range is a journalled operation.
  if (mode & ZEROING) volume.tree.writeBack(file);
  if (!(mode & KEEP_SIZE) && end > file.content.size) volume.tree.resize(file, end);
  return 0;
}
