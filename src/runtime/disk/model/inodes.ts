// The inodes of a volume. Names are raw bytes, held in Latin-1 strings.

import type { Content } from './content.ts';
import { Extents } from './extents.ts';
import { type Range, Ranges } from './ranges.ts';

export interface Attributes {
  /** The file type and the permissions. */
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
}

export interface Place {
  readonly directory: Directory;
  readonly name: string;
}

/** Identifies the process that made a change; undefined if it is unknown. */
export type Author = string | object | undefined;

/** Extended attributes, by name. */
export type Xattrs = ReadonlyMap<string, Buffer>;

const NO_XATTRS: Xattrs = new Map();

/** Relative to the volume, with a leading slash. */
export function pathOf({ directory, name }: Place): string {
  return `${directory.path}/${Buffer.from(name, 'latin1').toString()}`;
}

/** By itself a symbolic link, a socket or a pipe. Its owner, mode and times are durable at once. */
export class Inode {
  readonly id: number;
  mode: number;
  uid: number;
  gid: number;
  accessedNs: bigint;
  modifiedNs: bigint;
  changedNs: bigint;
  createdNs: bigint;
  /** The target of a symbolic link. */
  target = '';
  /** The number of its current names. */
  links = 0;
  /** The number of durable names and journal entries that refer to it. */
  references = 0;
  /** The number of references that the kernel holds. */
  lookups = 0;
  /** Its current names, oldest first; after its removal, the last one that it had. */
  places: Place[] = [];
  xattrs: Xattrs = NO_XATTRS;
  durableXattrs: Xattrs = NO_XATTRS;
  /** The transaction that `fsync` waits for: the last one that changed this inode. */
  syncTransaction = 0;
  /** The transaction that `fdatasync` waits for: the last one that changed its size or blocks. */
  dataTransaction = 0;

  constructor(id: number, { mode, uid, gid }: Attributes, nowNs: bigint) {
    this.id = id;
    this.mode = mode;
    this.uid = uid;
    this.gid = gid;
    this.accessedNs = nowNs;
    this.modifiedNs = nowNs;
    this.changedNs = nowNs;
    this.createdNs = nowNs;
  }

  /** Its oldest name, because later hard links are usually backups. */
  get place(): Place | null {
    return this.places[0] ?? null;
  }

  /** Relative to the volume, with a leading slash; empty for the root. */
  get path(): string {
    return this.place === null ? '' : pathOf(this.place);
  }

  touch(nowNs: bigint): void {
    this.modifiedNs = nowNs;
    this.changedNs = this.modifiedNs;
  }
}

export class Directory extends Inode {
  readonly entries = new Map<string, Inode>();
  /** The entries that survive a power loss. */
  readonly durable = new Map<string, Inode>();
}

export class File extends Inode {
  readonly content: Content;
  readonly extents: Extents;
  /** Dirty bytes whose writeback `sync_file_range` has started, but not waited for. */
  readonly started = new Ranges();
  /** The end of its last append within a written block, which ext4 records without a writeback. */
  appendedSize = 0;
  /** The authors of its dirty data. */
  readonly authors = new Set<Author>();
  /** The number of open handles. */
  handles = 0;
  /** Whether the kernel must drop its cached pages at the next open. */
  isStale = false;
  /** Whether it was truncated to nothing, and not closed since. */
  isBeingReplaced = false;
  /** Whether it was changed since the checkpoint. */
  isActive = false;
  /** The journal's position at its last change. */
  position = 0;
  /** The medium's monotonic time of the program's last sync. */
  syncedAtMs: number | null = null;

  constructor(id: number, attributes: Attributes, nowNs: bigint, content: Content) {
    super(id, attributes, nowNs);
    this.content = content;
    this.extents = new Extents(content.size);
  }

  /** Whether writing back this range changes the file's size on disk, or its blocks. */
  allocates(range: Range): boolean {
    const { dirty, stableSize } = this.content;
    return dirty
      .within(...range)
      .some((part) => part[1] > stableSize || !this.extents.covers(part));
  }
}
