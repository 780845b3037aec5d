// Decides what happens to the changes that are unsynced when the main phase begins.
//
// Installers such as `tar` and `initdb --no-sync` rely on the kernel's writeback, which ends long
// before a typical power loss, so their changes become durable. A server that acknowledges requests
// cannot rely on it, so its own changes stay unsynced.

import { NOT_DATA } from '../statistics.ts';
import type { Author, File, Inode } from './inodes.ts';
import type { NameChange, Operation } from './journal.ts';
import type { Tree } from './tree.ts';

export type IsServer = (author: Author) => boolean;

export class FirstStart {
  readonly #tree: Tree;
  /** The data and the names that are durable although no program has synced them. */
  #files = new Set<Inode>();
  #names: readonly NameChange[] = [];
  /** The sizes of the files that a server left unsynced. */
  readonly #unsynced = new WeakMap<File, number>();

  constructor(tree: Tree) {
    this.#tree = tree;
  }

  /** Returns, only once, the files and directories whose loss is not tested, except logs. */
  takeAssumed(): readonly Inode[] {
    const all = new Set([...this.#files, ...this.#names.flatMap(({ inode }) => inode ?? [])]);
    this.noteSync();
    return [...all].filter(({ links, path }) => links > 0 && !NOT_DATA.test(path));
  }

  /** Whether the first start alone can account for this loss. */
  leftUnsynced(file: File, lostBytes: number): boolean {
    return file.syncedAtMs === null && lostBytes <= (this.#unsynced.get(file) ?? 0);
  }

  end(isServer: IsServer): void {
    const { journal, model } = this.#tree;
    const files = this.#tree.files().filter(isDirty);
    const operations = [...journal.pending];
    const isInstalled = ({ label, author }: Operation): boolean =>
      label !== undefined && !isServer(author);
    if (model === 'posix') journal.commitSome(isInstalled);
    else if (operations.some(isInstalled)) journal.commit();
    for (const file of files) if (![...file.authors].every(isServer)) this.#tree.sync(file);
    for (const file of files.filter(isDirty)) this.#unsynced.set(file, file.content.size);
    // A commit may also have included changes of the server.
    const pending = new Set(journal.pending);
    this.#files = new Set(files.filter((file) => !isDirty(file)));
    this.#names = operations.flatMap((one) => (pending.has(one) ? [] : one.names));
  }

  /** A program has synced this inode or, without one, the whole volume. */
  noteSync(inode?: Inode): void {
    if (inode === undefined) this.#files.clear();
    else this.#files.delete(inode);
    const commitsAll = inode === undefined || this.#tree.model === 'ext4';
    this.#names = commitsAll ? [] : this.#names.filter(({ directory }) => directory !== inode);
  }
}

function isDirty({ content }: File): boolean {
  return content.dirty.all.length > 0;
}
