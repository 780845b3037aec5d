// Remembers the content of a new volume, such as the files of an image, so that a wipe can restore
// it. The inodes keep their identity, because other mounts may be attached to them.

import type { BackingFile, Medium } from './backing-file.ts';
import { type Attributes, Directory, File, type Inode, type Place } from './inodes.ts';

export class InitialContent {
  readonly #medium: Medium;
  readonly #attributes = new Map<Inode, Attributes>();
  readonly #entries = new Map<Directory, Map<string, Inode>>();
  readonly #data = new Map<File, BackingFile>();

  /** Saves everything below `root`. */
  constructor(medium: Medium, root: Directory) {
    this.#medium = medium;
    this.#save(root);
  }

  /** Adds an inode that is loaded lazily. A name keeps the first inode that it had. */
  add({ directory, name }: Place, inode: Inode): void {
    const entries = this.#entries.get(directory);
    if (entries === undefined || entries.has(name)) return;
    entries.set(name, inode);
    this.#save(inode);
  }

  has(inode: Inode): boolean {
    return this.#attributes.has(inode);
  }

  /** Replaces the durable layer. `Tree.rollBack` must follow. */
  restore(): void {
    for (const [inode, attributes] of this.#attributes) {
      Object.assign(inode, attributes);
      inode.durableXattrs = new Map();
    }
    for (const [{ durable }, entries] of this.#entries) {
      durable.clear();
      for (const [name, inode] of entries) durable.set(name, inode);
    }
    for (const [{ content }, data] of this.#data) {
      content.durable.replaceWith(data);
      content.older.resize(0);
    }
  }

  #save(inode: Inode): void {
    if (this.#attributes.has(inode)) return;
    const { mode, uid, gid } = inode;
    this.#attributes.set(inode, { mode, uid, gid });
    // Keeps the inode from being freed if the server removes it.
    inode.lookups++;
    if (inode instanceof File) {
      const data = this.#medium.createFile(`${inode.id}.initial`);
      data.replaceWith(inode.content.durable);
      this.#data.set(inode, data);
    } else if (inode instanceof Directory) {
      this.#entries.set(inode, new Map(inode.entries));
      for (const child of inode.entries.values()) this.#save(child);
    }
  }
}
