// The metadata operations that are not durable yet, oldest first. Each persists atomically.

import { type Author, Directory, type File, type Inode } from './inodes.ts';

/** Sets or (with null) removes one name. */
export interface NameChange {
  readonly directory: Directory;
  readonly name: string;
  readonly inode: Inode | null;
}

/** Describes an operation of the program in evidence. */
export interface OperationLabel {
  readonly type: 'creation' | 'removal' | 'rename' | 'size change' | 'xattr change';
  readonly path: string;
}

export interface Operation {
  readonly author?: Author;
  readonly label?: OperationLabel;
  /** Set if it changes this inode's extended attributes. */
  readonly xattrsOf?: Inode;
  readonly names: readonly NameChange[];
  /** Set if it only writes this file's data back, and is not an operation of the program. */
  readonly writtenBack?: File;
  persist(): void;
}

/** A real journal is finite too. Beyond this length, the older half is committed. */
const OPERATIONS_MAX = 16_384;

export class Journal {
  /** The author of the changes that follow. */
  author: Author;
  #pending: (Operation & { readonly position: number })[] = [];
  #position = 0;
  #transaction = 1;

  /** The number of the running transaction, which holds all pending operations. */
  get transaction(): number {
    return this.#transaction;
  }

  /** The number of operations so far. */
  get position(): number {
    return this.#position;
  }

  get pending(): readonly Operation[] {
    return this.#pending;
  }

  add(operation: Operation): void {
    this.#pending.push({ ...operation, author: this.author, position: ++this.#position });
    if (this.#pending.length > OPERATIONS_MAX) this.commit(this.#position - OPERATIONS_MAX / 2);
  }

  /**
   * Commits all operations up to a position. A writeback persists all submitted data of its file, so
   * the operations before that file's last change are committed too.
   */
  commit(position = this.#position): void {
    let last = position;
    let count = 0;
    for (const operation of this.#pending) {
      if (operation.position > last) break;
      last = Math.max(last, operation.writtenBack?.position ?? 0);
      count++;
    }
    for (const operation of this.#pending.splice(0, count)) operation.persist();
    if (this.#pending.length === 0) this.#transaction++;
  }

  /**
   * Commits the selected operations and those that they depend on: earlier ones on the same names.
   * The move of a directory depends on all earlier ones, so that no cycle can arise.
   */
  commitSome(isSelected: (operation: Operation) => boolean): void {
    const keys = new Set<string>();
    const chosen = new Set<Operation>();
    let takesAll = false;
    for (const operation of this.#pending.toReversed()) {
      const own = operation.names.map(({ directory, name }) => `${directory.id}/${name}`);
      if (operation.xattrsOf !== undefined) own.push(String(operation.xattrsOf.id));
      if (!(takesAll || own.some((key) => keys.has(key)) || isSelected(operation))) continue;
      chosen.add(operation);
      for (const key of own) keys.add(key);
      takesAll ||=
        own.length > 1 && operation.names.some(({ inode }) => inode instanceof Directory);
    }
    this.#pending = this.#pending.filter((operation) => !chosen.has(operation));
    for (const operation of [...chosen].reverse()) operation.persist();
  }

  discard(): void {
    this.#pending = [];
    this.#transaction++;
  }
}
