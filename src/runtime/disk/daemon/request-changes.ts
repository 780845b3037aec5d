// Translates FUSE requests into the changes that they would make.

import type { FileOperationName } from '../../abilities/points.ts';
import { type Handlers, type Request, readNames, readUInt64 } from '../fuse/protocol.ts';
import type { FileChange } from '../model/file-change.ts';
import { pathOf } from '../model/inodes.ts';
import { isFromMapping, isResize } from './data-handlers.ts';
import type { Volume } from './volume.ts';

/**
 * Null if the request changes no name and no data. The writeback of a mapped page does not count:
 * the program changed that page earlier, a kill does not undo it, and an exit waits for it.
 */
export function changeOf(
  opcode: keyof Handlers,
  request: Request,
  volume: Volume,
): FileChange | null {
  const { inodeId, body } = request;
  const ofInode = (name: FileOperationName, id: number = inodeId): FileChange => {
    const inode = volume.inode(id);
    return { name, path: inode.path, inode };
  };
  const ofEntry = (name: FileOperationName, nameAt: number): FileChange => {
    const place = { directory: volume.directory(inodeId), name: readNames(body, nameAt)[0] };
    return { name, path: pathOf(place), inode: place.directory.entries.get(place.name) };
  };
  const ofRename = (namesAt: number): FileChange => {
    const directory = volume.directory(readUInt64(body, 0));
    const target = pathOf({ directory, name: readNames(body, namesAt)[1] });
    return { ...ofEntry('rename', namesAt), target };
  };
  switch (opcode) {
    case 'write':
      return isFromMapping(request) ? null : ofInode('write');
    case 'setattr':
      return isResize(request) ? ofInode('truncate') : null;
    case 'fallocate':
      return ofInode('allocate');
    case 'fsync':
      return ofInode('sync');
    case 'fsyncdir':
      return ofInode('sync-directory');
    case 'create':
    case 'mknod':
      return ofEntry('create', 16);
    case 'symlink':
      return ofEntry('create', 0);
    case 'mkdir':
      return ofEntry('mkdir', 8);
    case 'unlink':
      return ofEntry('remove', 0);
    case 'rmdir':
      return ofEntry('rmdir', 0);
    case 'rename':
      return ofRename(8);
    case 'rename2':
      return ofRename(16);
    case 'link':
      return { ...ofInode('link', readUInt64(body, 0)), target: ofEntry('link', 8).path };
    default:
      return null;
  }
}
