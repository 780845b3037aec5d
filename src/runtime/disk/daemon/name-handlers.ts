// The FUSE requests that look up, list and change names. The kernel has already checked
// permissions and file types, and that a new name does not exist.

import { constants as modes } from 'node:fs';
import { constants } from 'node:os';
import {
  encodeEntry,
  encodeListing,
  encodeOpen,
  type Handlers,
  NAME_BYTES_MAX,
  type Reply,
  type Request,
  readNames,
  readUInt64,
} from '../fuse/protocol.ts';
import { Directory, type File, type Inode, type Place, pathOf } from '../model/inodes.ts';
import { openFile } from './data-handlers.ts';
import type { Volume } from './volume.ts';

const { EINVAL, ENAMETOOLONG, ENOENT, ENOTEMPTY } = constants.errno;
const SET_GROUP_ID = 0o2000;
const RENAME_EXCHANGE = 2;

export function nameHandlers(volume: Volume): Handlers {
  const forget = (id: number, lookups: number): null => {
    const inode = volume.inode(id);
    inode.lookups -= lookups;
    volume.tree.collect(inode);
    return null;
  };
  const modeOf = ({ body }: Request, offset: number): number => body.readUInt32LE(offset);
  return {
    ...listingHandlers(volume),
    lookup({ inodeId, body }) {
      const [name] = readNames(body, 0);
      if (name.length > NAME_BYTES_MAX) return ENAMETOOLONG;
      return entryOf(volume.directory(inodeId).entries.get(name) ?? ENOENT);
    },
    forget: ({ inodeId, body }) => forget(inodeId, readUInt64(body, 0)),
    batchForget({ body }) {
      for (let at = 8; at < body.length; at += 16) {
        forget(readUInt64(body, at), readUInt64(body, at + 8));
      }
      return null;
    },
    readlink: ({ inodeId }) => Buffer.from(volume.inode(inodeId).target, 'latin1'),
    symlink: (request) => entryOf(create(volume, request, modes.S_IFLNK | 0o777, 0)),
    mknod: (request) => entryOf(create(volume, request, modeOf(request, 0), 16)),
    mkdir: (request) => entryOf(create(volume, request, modes.S_IFDIR | modeOf(request, 0), 8)),
    create(request) {
      const file = create(volume, request, modeOf(request, 4), 16);
      if (typeof file === 'number') return file;
      return Buffer.concat([entryOf(file) as Buffer, openFile(file as File)]);
    },
    tmpfile: (request) => createTemporary(volume, request, modeOf(request, 4)),
    link({ inodeId, body }) {
      const inode = volume.inode(readUInt64(body, 0));
      const error = volume.admit('metadata', inode);
      if (error !== 0) return error;
      const [name] = readNames(body, 8);
      volume.tree.setNames({ directory: volume.directory(inodeId), name, inode });
      return entryOf(inode);
    },
    unlink: (request) => remove(volume, request),
    rmdir: (request) => remove(volume, request),
    rename: (request) => rename(volume, request, 0, 8),
    rename2: (request) => rename(volume, request, request.body.readUInt32LE(8), 16),
  };
}

/** Each handle lists a snapshot, so that concurrent changes cannot skip or repeat an entry. */
function listingHandlers(volume: Volume): Handlers {
  const listings = new Map<number, Buffer[]>();
  let lastHandle = 0;
  return {
    opendir() {
      volume.openDirectories++;
      return encodeOpen(++lastHandle, false);
    },
    readdir({ inodeId, body }) {
      const [handle, start] = [readUInt64(body, 0), readUInt64(body, 8)];
      if (start === 0) listings.delete(handle);
      const listing = listings.get(handle) ?? encodeListing(volume.directory(inodeId));
      listings.set(handle, listing);
      let end = start;
      for (let room = body.readUInt32LE(16); end < listing.length; end++) {
        room -= (listing[end] as Buffer).length;
        if (room < 0) break;
      }
      return Buffer.concat(listing.slice(start, end));
    },
    releasedir({ body }) {
      volume.openDirectories--;
      listings.delete(readUInt64(body, 0));
      return 0;
    },
  };
}

/** Gives the kernel a reference to an inode, or passes an error number on. */
function entryOf(found: Inode | number): Reply {
  if (typeof found === 'number') return found;
  found.lookups++;
  return encodeEntry(found);
}

function create(volume: Volume, request: Request, mode: number, nameAt: number): Inode | number {
  const directory = volume.directory(request.inodeId);
  const [name, target] = readNames(request.body, nameAt);
  const inode = createInode(volume, request, mode, { directory, name });
  if (typeof inode === 'number') return inode;
  inode.target = target;
  volume.tree.setNames({ directory, name, inode });
  return inode;
}

/** O_TMPFILE: the file has no name until it is linked. */
function createTemporary(volume: Volume, request: Request, mode: number): Reply {
  const place: Place = { directory: volume.directory(request.inodeId), name: '(O_TMPFILE)' };
  const file = createInode(volume, request, mode, place);
  if (typeof file === 'number') return file;
  file.places = [place];
  file.lookups++;
  // The kernel subtracts one link from this reply.
  return Buffer.concat([encodeEntry(file, 1), openFile(file as File)]);
}

function createInode(volume: Volume, request: Request, mode: number, place: Place): Inode | number {
  const { directory } = place;
  const error = volume.admit('allocation', { path: pathOf(place) });
  if (error !== 0) return error;
  const inherited = directory.mode & SET_GROUP_ID;
  const gid = inherited === 0 ? request.gid : directory.gid;
  const inode = volume.tree.create({ mode, uid: request.uid, gid });
  if (inode instanceof Directory) inode.mode |= inherited;
  return inode;
}

function remove(volume: Volume, { inodeId, body }: Request): Reply {
  const directory = volume.directory(inodeId);
  const [name] = readNames(body, 0);
  const inode = directory.entries.get(name);
  if (inode === undefined) return ENOENT;
  const error = hasEntries(inode) ? ENOTEMPTY : volume.admit('metadata', inode);
  if (error === 0) volume.tree.setNames({ directory, name, inode: null });
  return error;
}

function rename(volume: Volume, { inodeId, body }: Request, flags: number, namesAt: number): Reply {
  if (flags > RENAME_EXCHANGE) return EINVAL;
  const [from, to] = [volume.directory(inodeId), volume.directory(readUInt64(body, 0))];
  const [oldName, newName] = readNames(body, namesAt);
  const inode = from.entries.get(oldName);
  if (inode === undefined) return ENOENT;
  const other = to.entries.get(newName) ?? null;
  const isExchange = flags === RENAME_EXCHANGE;
  const error = !isExchange && hasEntries(other) ? ENOTEMPTY : volume.admit('metadata', inode);
  if (error !== 0) return error;
  volume.tree.setNames(
    { directory: from, name: oldName, inode: isExchange ? other : null },
    { directory: to, name: newName, inode },
  );
  return 0;
}

function hasEntries(inode: Inode | null): boolean {
  return inode instanceof Directory && inode.entries.size > 0;
}
