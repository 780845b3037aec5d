// The wire format of FUSE 7.31 on little-endian machines, as defined in <linux/fuse.h>.

import { shortHash } from '../../../base/short-hash.ts';
import { type Directory, File, type Inode } from '../model/inodes.ts';

export const OPCODES = {
  lookup: 1,
  forget: 2,
  getattr: 3,
  setattr: 4,
  readlink: 5,
  symlink: 6,
  mknod: 8,
  mkdir: 9,
  unlink: 10,
  rmdir: 11,
  rename: 12,
  link: 13,
  open: 14,
  read: 15,
  write: 16,
  statfs: 17,
  release: 18,
  fsync: 20,
  setxattr: 21,
  getxattr: 22,
  listxattr: 23,
  removexattr: 24,
  flush: 25,
  init: 26,
  opendir: 27,
  readdir: 28,
  releasedir: 29,
  fsyncdir: 30,
  create: 35,
  batchForget: 42,
  fallocate: 43,
  rename2: 45,
  tmpfile: 51,
} as const;

export interface Request {
  readonly opcode: number;
  readonly unique: bigint;
  readonly inodeId: number;
  readonly uid: number;
  readonly gid: number;
  /** The calling thread. */
  readonly pid: number;
  /** Valid only until the handler returns. */
  readonly body: Buffer;
  /** Set by Ordeal on a sync that a sweep fails. */
  readonly mustFail?: boolean;
  /** Set by Ordeal on the sync of an `msync`: the offsets that the call covers. */
  readonly mapped?: readonly [start: number, end: number] | undefined;
}

/** A body, or an error number; 0 is success without a body. */
export type Reply = Buffer | number;

/** Null for requests that take no reply. */
export type Handler = (request: Request) => Reply | Promise<Reply> | null;
export type Handlers = Partial<Record<keyof typeof OPCODES, Handler>>;

/** How long the kernel may cache names and attributes. A power loss waits this long. */
export const CACHE_MS = 200;
export const WRITE_BYTES_MAX = 1024 * 1024;
export const NAME_BYTES_MAX = 255;
const BLOCK_BYTES = 4096;
const SECOND_NS = 1_000_000_000n;

/**
 * ASYNC_READ, BIG_WRITES, PARALLEL_DIROPS and MAX_PAGES. Without WRITEBACK_CACHE every `write` call
 * arrives at once, and without POSIX_LOCKS and FLOCK_LOCKS the kernel implements file locks.
 * HANDLE_KILLPRIV_V2 saves a request for `security.capability` before every write.
 */
const INIT_FLAGS = (1 << 0) | (1 << 5) | (1 << 18) | (1 << 22) | (1 << 28);
const KEEP_CACHE = 1 << 1;

export function readUInt64(buffer: Buffer, offset: number): number {
  return buffer.readUInt32LE(offset) + buffer.readUInt32LE(offset + 4) * 2 ** 32;
}

function writeUInt64(buffer: Buffer, value: number, offset: number): void {
  buffer.writeBigUInt64LE(BigInt(value), offset);
}

/** The one or two null-terminated strings that end a request. */
export function readNames(body: Buffer, offset: number): [string, string] {
  const [first = '', second = ''] = body.toString('latin1', offset).split('\0');
  return [first, second];
}

export function readTime(body: Buffer, secondsAt: number, nanosecondsAt: number): bigint {
  return body.readBigInt64LE(secondsAt) * SECOND_NS + BigInt(body.readUInt32LE(nanosecondsAt));
}

/** fuse_in_header */
export function decodeRequest(buffer: Buffer): Request {
  return {
    opcode: buffer.readUInt32LE(4),
    unique: buffer.readBigUInt64LE(8),
    inodeId: readUInt64(buffer, 16),
    uid: buffer.readUInt32LE(24),
    gid: buffer.readUInt32LE(28),
    pid: buffer.readUInt32LE(32),
    body: buffer.subarray(40, buffer.readUInt32LE(0)),
  };
}

/** fuse_out_header */
export function encodeReply(unique: bigint, reply: Reply): Buffer {
  const isError = typeof reply === 'number';
  const out = Buffer.allocUnsafe(16 + (isError ? 0 : reply.length));
  out.writeUInt32LE(out.length, 0);
  out.writeInt32LE(isError ? -reply : 0, 4);
  out.writeBigUInt64LE(unique, 8);
  if (!isError) out.set(reply, 16);
  return out;
}

/** fuse_init_out, from fuse_init_in */
export function encodeInit(offer: Buffer): Buffer {
  const out = Buffer.alloc(64);
  out.writeUInt32LE(7, 0);
  out.writeUInt32LE(31, 4);
  out.writeUInt32LE(offer.readUInt32LE(8), 8);
  out.writeUInt32LE(offer.readUInt32LE(12) & INIT_FLAGS, 12);
  out.writeUInt32LE(WRITE_BYTES_MAX, 20);
  out.writeUInt16LE(WRITE_BYTES_MAX / BLOCK_BYTES, 28);
  return out;
}

/** fuse_entry_out */
export function encodeEntry(inode: Inode, links: number = inode.links): Buffer {
  const out = Buffer.alloc(128);
  writeUInt64(out, inode.id, 0);
  out.writeUInt32LE(CACHE_MS * 1e6, 32);
  out.writeUInt32LE(CACHE_MS * 1e6, 36);
  writeAttributes(out.subarray(40), inode, links);
  return out;
}

/** fuse_attr_out */
export function encodeAttributes(inode: Inode): Buffer {
  const out = Buffer.alloc(104);
  out.writeUInt32LE(CACHE_MS * 1e6, 8);
  writeAttributes(out.subarray(16), inode, inode.links);
  return out;
}

/** fuse_attr. A directory has one link, as on Btrfs. */
function writeAttributes(out: Buffer, inode: Inode, links: number): void {
  const size = inode instanceof File ? inode.content.size : inode.target.length;
  writeUInt64(out, inode.id, 0);
  writeUInt64(out, size, 8);
  writeUInt64(out, Math.ceil(size / 512), 16);
  for (const [index, time] of [inode.accessedNs, inode.modifiedNs, inode.changedNs].entries()) {
    const fraction = ((time % SECOND_NS) + SECOND_NS) % SECOND_NS;
    out.writeBigInt64LE((time - fraction) / SECOND_NS, 24 + 8 * index);
    out.writeUInt32LE(Number(fraction), 48 + 4 * index);
  }
  out.writeUInt32LE(inode.mode, 60);
  out.writeUInt32LE(links, 64);
  out.writeUInt32LE(inode.uid, 68);
  out.writeUInt32LE(inode.gid, 72);
  out.writeUInt32LE(BLOCK_BYTES, 80);
}

/** fuse_open_out */
export function encodeOpen(handle: number, keepsCache: boolean): Buffer {
  const out = Buffer.alloc(16);
  writeUInt64(out, handle, 0);
  out.writeUInt32LE(keepsCache ? KEEP_CACHE : 0, 8);
  return out;
}

/** fuse_write_out and fuse_getxattr_out */
export function encodeSize(bytes: number): Buffer {
  const out = Buffer.alloc(8);
  out.writeUInt32LE(bytes, 0);
  return out;
}

/** fuse_statfs_out. Inodes are not limited, so their counts repeat those of the blocks. */
export function encodeSpace(totalBytes: number, freeBytes: number): Buffer {
  const out = Buffer.alloc(80);
  for (const [at, bytes] of [totalBytes, freeBytes, freeBytes, totalBytes, freeBytes].entries()) {
    writeUInt64(out, Math.floor(bytes / BLOCK_BYTES), 8 * at);
  }
  out.writeUInt32LE(BLOCK_BYTES, 40);
  out.writeUInt32LE(NAME_BYTES_MAX, 44);
  out.writeUInt32LE(BLOCK_BYTES, 48);
  return out;
}

/** One fuse_dirent for each entry, in hash order as on ext4. Its offset is the index of the next one. */
export function encodeListing(directory: Directory): Buffer[] {
  const parent = directory.place?.directory ?? directory;
  const children = [...directory.entries]
    .map((entry) => ({ entry, hash: shortHash(entry[0]) }))
    .sort((a, b) => (a.hash < b.hash ? -1 : 1))
    .map(({ entry }) => entry);
  const entries: [string, Inode][] = [['.', directory], ['..', parent], ...children];
  return entries.map(([name, inode], index) => {
    const out = Buffer.alloc(24 + Math.ceil(name.length / 8) * 8);
    writeUInt64(out, inode.id, 0);
    writeUInt64(out, index + 1, 8);
    out.writeUInt32LE(name.length, 16);
    out.writeUInt32LE(inode.mode >>> 12, 20);
    out.write(name, 24, 'latin1');
    return out;
  });
}
