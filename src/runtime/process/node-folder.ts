// The data directories and files of a local server, on Ordeal's file system if the plan needs it.

import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { NodeId } from '../../node/types.ts';
import { cannotMount } from '../disk/capabilities.ts';
import type { ServerDisks } from '../disk/server-disks.ts';
import type { ServerProcess } from '../implementation.ts';
import { type DataFile, localDataFiles } from '../observation/data-files.ts';
import { type Account, findAccount, giveTo } from './account.ts';
import { type LocalDisk, MOUNT_REMEDY } from './local-disk.ts';

export interface LocalStorage {
  readonly disk: LocalDisk;
  readonly disks: ServerDisks;
}

export class NodeFolder {
  readonly #id: NodeId;
  readonly #storage: LocalStorage | null;
  readonly #root: string;

  constructor(id: NodeId, folder: string, storage: LocalStorage | null) {
    this.#id = id;
    this.#storage = storage;
    // Only the node's user can enter the directory above the mount.
    this.#root = join(folder, 'data', storage === null ? '' : 'disk');
  }

  /** The path for `data(name)`. */
  pathOf(name: string): string {
    return join(this.#root, join('/', name));
  }

  files(): AsyncIterable<DataFile> {
    return localDataFiles(this.#storage?.disk.reach(this.#root) ?? this.#root);
  }

  /** Creates the directories, and writes the files of the processes. */
  async prepare(folders: readonly string[], processes: readonly ServerProcess[]): Promise<void> {
    const owner = await findAccount(processes[0]?.user);
    const reach = (path: string): string => this.#storage?.disk.reach(path) ?? path;
    const write = async (): Promise<void> => {
      for (const folder of folders) make(reach(folder), owner);
      for (const [path, content] of processes.flatMap((one) => Object.entries(one.files))) {
        make(reach(dirname(path)), owner);
        writeFileSync(reach(path), content);
        giveTo(owner, reach(path));
      }
    };
    if (this.#storage === null || folders.length === 0) return await write();
    const { disks } = this.#storage;
    if (!existsSync(this.#root)) {
      const directory = { path: this.#root, label: '' };
      make(this.#root, owner);
      await disks.mount(this.#id, [directory]).catch((error: unknown) => {
        throw cannotMount(error, MOUNT_REMEDY);
      });
      await disks.assign(this.#id, directory);
    }
    await disks.setUp(this.#id, write);
  }
}

/** A folder that is there already keeps its owner. */
function make(folder: string, owner: Account): void {
  if (existsSync(folder)) return;
  make(dirname(folder), owner);
  // PostgreSQL refuses a folder that others could read.
  mkdirSync(folder, 0o700);
  giveTo(owner, folder);
}
