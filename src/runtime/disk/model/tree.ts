// The files and directories of one volume, and the rules for when a change becomes durable.
//
// The `ext4` model follows data=ordered with auto_da_alloc, and keeps data wherever real ext4 is
// timing-dependent. See Pillai et al., "All File Systems Are Not Created Equal" (OSDI 2014).
// A sync of a file writes its data, commits the journal only if the running transaction has changed
// that file, and flushes the device's cache.

import { constants } from 'node:fs';
import { assert } from '../../../base/errors.ts';
import type { CrashModel } from '../../faults.ts';
import type { BackingFile, Medium } from './backing-file.ts';
import { Content } from './content.ts';
import { InitialContent } from './initial-content.ts';
import {
  type Attributes,
  Directory,
  File,
  Inode,
  type Place,
  pathOf,
  type Xattrs,
} from './inodes.ts';
import { Journal, type NameChange, type OperationLabel } from './journal.ts';
import { innerPages, PAGE_BYTES, type Range, Ranges, WHOLE_FILE, wholePages } from './ranges.ts';

/** The default is `fsync`. */
export interface SyncScope {
  /** `fdatasync`, `msync` or O_DSYNC. */
  readonly isDataOnly?: boolean;
  /** The bytes of an `msync`, or of a write with O_SYNC or O_DSYNC. */
  readonly range?: Range | undefined;
}

/** The flags of `sync_file_range`. */
const RANGE_FLAGS = { waitBefore: 1, write: 2, waitAfter: 4 };
const ZEROS = Buffer.alloc(PAGE_BYTES);
/** A file with more separate dirty ranges is written back, which bounds their memory. */
const DIRTY_RANGES_MAX = 65_536;

export class Tree {
  readonly medium: Medium;
  readonly model: CrashModel;
  readonly root: Directory;
  readonly journal = new Journal();
  readonly inodes = new Map<number, Inode>();
  /** Whether a file's durable data is saved before it first changes. */
  savesOlder = false;
  /** A sweep tears an append only once, so it must not keep all or none of it by chance. */
  tearsInHalf = false;
  #lastId = 0;
  #initial: InitialContent | null = null;
  /** The files that have a writeback in the journal, with the pages that its commit writes. */
  readonly #writtenBack = new Map<File, Ranges>();
  /** The files that have submitted data since the device's cache was last flushed. */
  readonly #unflushed = new Set<File>();

  constructor(medium: Medium, model: CrashModel, root: Attributes) {
    this.medium = medium;
    this.model = model;
    this.root = this.create(root) as Directory;
    this.root.links = 1;
    this.root.references = 1;
  }

  /** All files, including removed ones that are still open or durable. */
  files(): File[] {
    return [...this.inodes.values()].filter((inode) => inode instanceof File);
  }

  hasUnsynced(): boolean {
    return this.journal.pending.length > 0 || this.hasUnsyncedData();
  }

  hasUnsyncedData(): boolean {
    for (const inode of this.inodes.values())
      if (inode instanceof File && inode.links > 0 && inode.content.unsyncedBytes > 0) return true;
    return false;
  }

  /** Creates an inode without a name. `durable` is the existing data of a file. */
  create(attributes: Attributes, durable?: BackingFile): Inode {
    const id = ++this.#lastId;
    const type = attributes.mode & constants.S_IFMT;
    const nowNs = this.medium.wallNs();
    const inode =
      type === constants.S_IFREG
        ? new File(id, attributes, nowNs, new Content(this.medium, String(id), durable))
        : new (type === constants.S_IFDIR ? Directory : Inode)(id, attributes, nowNs);
    this.inodes.set(id, inode);
    this.#changedLayout(inode);
    return inode;
  }

  /** Creates an inode that was on the disk all along, so that the journal does not record it. */
  adopt(place: Place, attributes: Attributes, durable?: BackingFile): Inode {
    const inode = this.create(attributes, durable);
    inode.syncTransaction = this.journal.transaction - 1;
    inode.dataTransaction = inode.syncTransaction;
    place.directory.entries.set(place.name, inode);
    place.directory.durable.set(place.name, inode);
    addName(inode, place);
    this.#initial?.add(place, inode);
    return inode;
  }

  /** Enables `wipe`. Call it before any program uses the tree. */
  saveInitial(): void {
    this.#initial = new InitialContent(this.medium, this.root);
  }

  isInitial(inode: Inode): boolean {
    return this.#initial?.has(inode) === true;
  }

  /** Discards every change since `saveInitial`. */
  wipe(): void {
    assert(this.#initial !== null, 'the run was prepared for a wipe');
    this.#initial.restore();
    this.rollBack();
  }

  /** Changes names atomically. */
  setNames(...names: readonly NameChange[]): void {
    const label = labelOf(names);
    for (const change of names) {
      const { directory, inode } = change;
      const replaced = replace(directory.entries, change);
      directory.touch(this.medium.wallNs());
      if (replaced !== undefined) {
        removeName(replaced, change);
        this.changedAttributes(replaced);
      }
      if (inode === null) continue;
      addName(inode, change);
      inode.syncTransaction = this.journal.transaction;
      // RENAME_EXCHANGE removes no name, and does not count as a replacement.
      const isReplacement = replaced !== undefined && names[0]?.inode === null;
      if (isReplacement && inode instanceof File) this.#allocateDelayed(inode);
    }
    this.journal.add({ names, label, persist: () => this.#persistNames(names) });
  }

  /** Records a change of metadata that `fdatasync` does not wait for. */
  changedAttributes(inode: Inode): void {
    inode.changedNs = this.medium.wallNs();
    inode.syncTransaction = this.journal.transaction;
  }

  setXattrs(inode: Inode, xattrs: Xattrs): void {
    inode.xattrs = xattrs;
    this.changedAttributes(inode);
    this.journal.add({
      names: [],
      label: { type: 'xattr change', path: inode.path },
      xattrsOf: inode,
      persist: () => {
        inode.durableXattrs = xattrs;
      },
    });
  }

  write(file: File, data: Buffer, offset: number): void {
    const { size } = file.content;
    if (file.content.dirty.all.length === 0) file.authors.clear();
    file.authors.add(this.journal.author);
    file.content.write(data, offset);
    file.started.remove(offset, offset + data.length);
    const inPlace = file.extents.written([Math.max(offset, size), offset + data.length]).at(-1);
    if (inPlace !== undefined) {
      file.appendedSize = inPlace[1];
      this.#changedLayout(file);
    }
    if (offset > size) this.#zeroPartialBlock(file, size);
    this.#changed(file);
    if (file.content.dirty.all.length > DIRTY_RANGES_MAX) this.sync(file);
  }

  resize(file: File, size: number): void {
    const kept = Math.min(size, file.content.size);
    if (size === 0) file.isBeingReplaced = true;
    if (size !== file.content.stableSize) this.#changedLayout(file);
    this.#zeroPartialBlock(file, kept);
    file.appendedSize = 0;
    if (size === kept) file.extents.free([size, Number.POSITIVE_INFINITY]);
    const label: OperationLabel = { type: 'size change', path: file.path };
    this.journal.add({ names: [], label, persist: file.content.resize(size) });
    this.#changed(file);
    this.#journalData(file);
  }

  /** Reserves blocks. The size does not change. */
  preallocate(file: File, range: Range): void {
    file.extents.preallocate(range);
    this.#changedLayout(file);
  }

  /** ext4 extends a hole that passes the end of the file to the end of the last block. */
  punchHole(file: File, [start, end]: Range): void {
    const { size } = file.content;
    const [, blocksEnd] = wholePages([0, size]);
    if (start >= size) this.changedAttributes(file);
    else this.zeroRange(file, [start, end > size ? Math.max(end, blocksEnd) : end]);
  }

  zeroRange(file: File, [start, end]: Range): void {
    const { content } = file;
    this.changedAttributes(file);
    if (start >= content.size) {
      this.#zeroPartialBlock(file, start);
      return;
    }
    this.#changedLayout(file);
    for (let offset = start; offset < Math.min(end, content.size);) {
      const data = content.read(offset, Math.min(end - offset, PAGE_BYTES - (offset % PAGE_BYTES)));
      const zeros = ZEROS.subarray(0, data.length);
      if (!data.equals(zeros)) this.write(file, zeros, offset);
      offset += data.length;
    }
    for (const edge of [start, end]) this.#zeroPartialBlock(file, edge);
    // Freeing whole blocks is a journalled operation.
    const blocks = innerPages([start, end]);
    if (blocks === null) return;
    this.writeBack(file, blocks);
    file.extents.free(blocks);
  }

  close(file: File): void {
    if (file.isBeingReplaced) this.#allocateDelayed(file);
    file.isBeingReplaced = false;
  }

  /**
   * In the ext4 model, sends dirty pages to the device. Overwritten blocks become durable with the
   * next sync of any file, and new ones with the next commit of the journal.
   */
  writeBack(file: File, range: Range = WHOLE_FILE): void {
    if (this.model !== 'ext4') return;
    this.#submit(file, wholePages(range));
    this.#unflushed.add(file);
    this.#journalData(file);
  }

  /** `sync_file_range`. A writeback that the program never waits for is only a hint. */
  syncFileRange(file: File, range: Range, flags: number): void {
    const pages = wholePages(range);
    const wait = (): void => {
      for (const part of file.started.within(...pages)) this.writeBack(file, part);
      file.started.remove(...pages);
    };
    if (flags & RANGE_FLAGS.waitBefore) wait();
    if (flags & RANGE_FLAGS.write) {
      for (const part of file.content.dirty.within(...pages)) file.started.add(...part);
    }
    if (flags & RANGE_FLAGS.waitAfter) wait();
  }

  sync(inode: Inode, { isDataOnly = false, range = WHOLE_FILE }: SyncScope = {}): void {
    const isFile = inode instanceof File;
    const synced = this.model === 'ext4' ? wholePages(range) : range;
    if (isFile) this.#submit(inode, synced);
    if (this.model === 'ext4') {
      const awaited = isDataOnly ? inode.dataTransaction : inode.syncTransaction;
      if (!isFile || awaited === this.journal.transaction) this.journal.commit();
      this.#flushDevice();
    } else if (!isFile || (!isDataOnly && inode.xattrs !== inode.durableXattrs)) {
      this.journal.commitSome(
        ({ names, xattrsOf }) => xattrsOf === inode || names.some((one) => one.directory === inode),
      );
    }
    if (!isFile) return;
    inode.content.sync(synced);
    inode.extents.commit();
    inode.started.remove(...synced);
  }

  /** `sync` and `syncfs`. */
  syncAll(): void {
    this.journal.commit();
    for (const file of this.files()) if (file.content.unsyncedBytes > 0) this.sync(file);
  }

  /** Frees an inode if nothing refers to it. */
  collect(inode: Inode): void {
    if (inode.references > 0 || inode.lookups > 0) return;
    this.inodes.delete(inode.id);
    if (inode instanceof File) inode.content.remove();
  }

  /** Discards everything that is not durable. */
  rollBack(): void {
    this.journal.discard();
    this.#writtenBack.clear();
    this.#unflushed.clear();
    for (const inode of this.inodes.values()) {
      inode.links = inode === this.root ? 1 : 0;
      inode.references = inode.links;
      if (inode instanceof Directory) inode.entries.clear();
      inode.xattrs = inode.durableXattrs;
      if (!(inode instanceof File)) continue;
      inode.content.discardCache();
      inode.extents.rollBack();
      inode.started.truncate(0);
      inode.appendedSize = 0;
    }
    const directories = [this.root];
    for (const directory of directories) {
      for (const [name, inode] of directory.durable) {
        directory.entries.set(name, inode);
        addName(inode, { directory, name });
        if (inode instanceof Directory) directories.push(inode);
      }
    }
    for (const inode of this.inodes.values()) this.collect(inode);
  }

  /** auto_da_alloc: ext4 writes back a file that replaces another, if it has unallocated data. */
  #allocateDelayed(file: File): void {
    if (file.content.dirty.all.some((part) => file.extents.hasHole(part))) this.writeBack(file);
  }

  /** ext4 zeroes the rest of a written block, and writes that block with the next commit. */
  #zeroPartialBlock(file: File, offset: number): void {
    const byte: Range = [offset, offset + 1];
    if (offset % PAGE_BYTES === 0 || !file.extents.covers(byte)) return;
    this.#journalData(file, wholePages(byte));
  }

  #changed(file: File): void {
    file.touch(this.medium.wallNs());
    file.isActive = true;
    file.position = this.journal.position;
    file.syncTransaction = this.journal.transaction;
  }

  #changedLayout(inode: Inode): void {
    inode.syncTransaction = this.journal.transaction;
    inode.dataTransaction = this.journal.transaction;
  }

  #submit(file: File, range: Range): void {
    const { content, extents } = file;
    const isSaved = this.savesOlder && content.older.size === 0 && content.dirty.all.length > 0;
    if (isSaved) content.older.replaceWith(content.durable);
    if (file.allocates(range)) this.#changedLayout(file);
    for (const part of content.dirty.within(...range)) extents.allocate(part);
    content.submit(range);
  }

  /** In the ext4 model, the next commit writes `ordered` and persists the file's submitted data. */
  #journalData(file: File, ordered?: Range): void {
    if (this.model !== 'ext4') return;
    file.position = this.journal.position;
    const pages = this.#writtenBack.get(file) ?? new Ranges();
    if (ordered !== undefined) pages.add(...ordered);
    if (this.#writtenBack.has(file)) return;
    this.#writtenBack.set(file, pages);
    const persist = (): void => {
      this.#writtenBack.delete(file);
      this.#unflushed.delete(file);
      const { content, extents } = file;
      content.commit();
      for (const range of pages.within(0, Math.max(content.stableSize, file.appendedSize))) {
        for (const part of extents.written(range)) this.#submit(file, part);
      }
      content.commit();
      extents.commit();
    };
    this.journal.add({ names: [], writtenBack: file, persist });
  }

  #flushDevice(): void {
    for (const { content, extents } of this.#unflushed) {
      for (const range of extents.committed([0, content.stableSize])) content.flush(range);
    }
    this.#unflushed.clear();
  }

  #persistNames(names: readonly NameChange[]): void {
    for (const change of names) {
      const replaced = replace(change.directory.durable, change);
      if (replaced === undefined) continue;
      replaced.references--;
      this.collect(replaced);
    }
  }
}

function labelOf(names: readonly NameChange[]): OperationLabel {
  const first = names[0] as NameChange;
  const path = pathOf(first);
  if (names.length > 1) return { type: 'rename', path };
  return { type: first.inode === null ? 'removal' : 'creation', path };
}

function addName(inode: Inode, place: Place): void {
  if (inode.links === 0) inode.places = [];
  inode.links++;
  inode.references++;
  inode.places.push(place);
}

function removeName(inode: Inode, { directory, name }: Place): void {
  inode.links--;
  if (inode.links === 0) return;
  inode.places = inode.places.filter((one) => one.directory !== directory || one.name !== name);
}

/** Returns the inode that had the name before. */
function replace(entries: Map<string, Inode>, { name, inode }: NameChange): Inode | undefined {
  const replaced = entries.get(name);
  if (inode === null) entries.delete(name);
  else entries.set(name, inode);
  return replaced;
}
