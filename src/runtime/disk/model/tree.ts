// The files and directories of one volume, and the rules for when a change becomes durable.
//
// The `ext4` model follows data=ordered with auto_da_alloc, and keeps data wherever real ext4 is
// timing-dependent. See Pillai et al., "All File Systems Are Not Created Equal" (OSDI 2014).

import { constants } from 'node:fs';
import type { CrashModel } from '../../faults.ts';
import type { BackingFile, Medium } from './backing-file.ts';
import { Content, PAGE_BYTES } from './content.ts';
import { type Attributes, Directory, File, Inode, type Place } from './inodes.ts';
import { Journal, type NameChange } from './journal.ts';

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
  #lastId = 0;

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
    return inode;
  }

  /** Changes names atomically. */
  setNames(...names: readonly NameChange[]): void {
    for (const change of names) {
      const { directory, inode } = change;
      const replaced = replace(directory.entries, change);
      directory.touch(this.medium.wallNs());
      if (replaced !== undefined) removeName(replaced, change, this.medium.wallNs());
      if (inode === null) continue;
      addName(inode, change);
      // ext4 writes a file's data before a rename that replaces another file.
      if (replaced !== undefined && inode instanceof File) this.writeBack(inode);
    }
    this.journal.add({ names, persist: () => this.#persistNames(names) });
  }

  write(file: File, data: Buffer, offset: number): void {
    if (offset > file.content.size) this.#zeroTail(file, file.content.size);
    file.content.write(data, offset);
    this.#changed(file);
    if (file.content.dirty.all.length > DIRTY_RANGES_MAX) this.sync(file);
  }

  resize(file: File, size: number): void {
    if (size === 0) file.isBeingReplaced = true;
    this.#zeroTail(file, Math.min(size, file.content.size));
    this.journal.add({ names: [], persist: file.content.resize(size) });
    this.#changed(file);
  }

  /** ext4 writes a file's data at the close that follows a truncation to nothing. */
  close(file: File): void {
    if (file.isBeingReplaced) this.writeBack(file);
    file.isBeingReplaced = false;
  }

  /** In the ext4 model, makes a file's data durable with the next commit of the journal. */
  writeBack(file: File): void {
    if (this.model !== 'ext4') return;
    this.journal.add({ names: [], writtenBack: file, persist: () => this.#syncData(file) });
  }

  sync(inode: Inode): void {
    if (this.model === 'ext4') this.journal.commit();
    else if (inode instanceof Directory) {
      this.journal.commitSome(({ names }) => names.some(({ directory }) => directory === inode));
    }
    if (inode instanceof File) this.#syncData(inode);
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
    for (const inode of this.inodes.values()) {
      inode.links = inode === this.root ? 1 : 0;
      inode.references = inode.links;
      if (inode instanceof Directory) inode.entries.clear();
      if (inode instanceof File) inode.content.discardCache();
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

  /** ext4 zeroes the rest of a partial last block, and writes that block with the next commit. */
  #zeroTail(file: File, size: number): void {
    if (size % PAGE_BYTES !== 0) this.writeBack(file);
  }

  #changed(file: File): void {
    file.touch(this.medium.wallNs());
    file.isActive = true;
    file.position = this.journal.position;
  }

  #syncData({ content }: File): void {
    const isSaved = this.savesOlder && content.older.size === 0 && content.dirty.all.length > 0;
    if (isSaved) content.older.replaceWith(content.durable);
    content.sync();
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

function addName(inode: Inode, place: Place): void {
  if (inode.links === 0) inode.places = [];
  inode.links++;
  inode.references++;
  inode.places.push(place);
}

function removeName(inode: Inode, { directory, name }: Place, nowNs: bigint): void {
  inode.links--;
  inode.changedNs = nowNs;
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
