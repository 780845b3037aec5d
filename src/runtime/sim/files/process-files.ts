// The files of one process: sets them up, and runs its system calls in virtual time.

import { constants } from 'node:fs';
import { posix } from 'node:path';
import type { ModifiedFiles } from '../../disk/api.ts';
import type { FaultyVolume } from '../../disk/model/faulty-volume.ts';
import { File } from '../../disk/model/inodes.ts';
import type { SyncScope } from '../../disk/model/tree.ts';
import { NEVER_DATA } from '../../disk/outside-files.ts';
import { NOT_DATA } from '../../disk/statistics.ts';
import { type Scheduler, scheduleForHarness } from '../scheduler.ts';
import {
  type FileCall,
  FileFailure,
  type FileResult,
  fromRaw,
  perform,
  toRaw,
  type User,
} from './calls.ts';
import { FileSystem, isWritable, type OpenFile } from './file-system.ts';
import { Namespace, type OpenMount } from './namespace.ts';
import type { DiskProcess, NodeDisk } from './node-disk.ts';
import { contentAt, innermost, rebase } from './paths.ts';
import { Permissions } from './permissions.ts';
import { toRawPair } from './stores.ts';
import type { FileLayout, FileView, ProcessFiles, Route } from './types.ts';

const { O_CREAT, O_DSYNC, O_SYNC, O_TRUNC, O_WRONLY } = constants;
/** The duration of a call that the page cache serves. A loop of calls therefore advances time. */
const CALL_NS = 10_000;
/** Files are kept in memory outside the heap, where nothing else limits them. This is twice a process's heap. */
const STORE_GIB_MAX = 2;

export class SimProcessFiles implements ProcessFiles, DiskProcess {
  readonly view: FileView;
  readonly temporary: string | undefined;
  readonly #disk: NodeDisk;
  readonly #scheduler: Scheduler;
  /** The trees that no fault reaches. */
  readonly #scratch: readonly FaultyVolume[];
  readonly #names: Namespace;
  readonly #calls: FileSystem;
  readonly #mounts: readonly OpenMount[];
  /** The files that Ordeal writes at each start. */
  readonly #provided: readonly string[];
  #hasCheckpoint = false;
  #isFrozen = false;

  constructor(disk: NodeDisk, scheduler: Scheduler, layout: FileLayout) {
    const { host } = disk.stores;
    const { mounts, isNew } = disk.mount(layout);
    const aliases = (layout.aliases ?? []).map(toRawPair);
    this.view = { aliases, routes: routesOf(mounts), changes: host.changes.memory };
    this.temporary = layout.temporary;
    this.#disk = disk;
    this.#scheduler = scheduler;
    this.#scratch = mounts.flatMap(({ store }) => (store.kind === 'volume' ? [] : store.volume));
    this.#mounts = mounts;
    this.#provided = Object.keys(layout.files ?? {}).map((path) => posix.resolve('/', path));
    this.#names = new Namespace(host, mounts, aliases, new Permissions(disk.stores, layout));
    this.#calls = new FileSystem(this.#names, (volume, change) => disk.decide(volume, change));
    if (isNew)
      for (const path of layout.directories ?? []) this.#names.makeDirectories(toRaw(path));
    for (const [path, text] of Object.entries(layout.files ?? {}))
      this.#provideFile(toRaw(posix.resolve('/', path)), text, isNew);
    disk.processes.add(this);
  }

  execute(
    call: FileCall,
    user: User,
    wallMs: () => number,
    reply: (result: FileResult) => void,
  ): void {
    if (call[0] === 'open' && isWritable(call[2]) && !NEVER_DATA.test(call[1]))
      this.#disk.hasTriedToWrite = true;
    this.#after(CALL_NS, () => {
      this.#disk.stores.wallMs = wallMs();
      this.#names.permissions.setUser(user);
      this.#setAuthor(this);
      const result = perform(this.#calls, call);
      this.#setAuthor(undefined);
      if (this.#isFrozen) return;
      // This frees removed temporary files.
      for (const { tree } of this.#scratch)
        if (tree.journal.pending.length > 0) tree.journal.commit();
      const synced = 'value' in result ? this.#syncOf(call) : undefined;
      if (synced === undefined) return reply(result);
      const { beforeNs, afterNs, flush } = this.#disk.beginSync(...synced);
      this.#after(beforeNs, () => {
        const outcome = flush() ? result : new FileFailure('EIO');
        this.#after(afterNs, () => reply(outcome));
      });
    });
  }

  overflow(): string | null {
    const mount = this.#mounts.find(({ store }) => store.usage.bytes > STORE_GIB_MAX * 2 ** 30);
    if (mount === undefined) return null;
    return `its files in ${fromRaw(mount.path)} have grown beyond ${STORE_GIB_MAX} GiB`;
  }

  outsideFiles(): string[] {
    return [...this.#calls.descriptors.values()]
      .filter(({ volume, flags }) => this.#scratch.includes(volume) && isWritable(flags))
      .filter(({ inode }) => inode instanceof File && inode.isActive && inode.links > 0)
      .map(({ inode, mount }) =>
        rebase(inode.path, `${fromRaw(mount.part)}`, `${fromRaw(mount.path)}`),
      )
      .filter((path) => !NOT_DATA.test(path));
  }

  modifiedFiles(): ModifiedFiles {
    const paths = this.#mounts
      .filter(({ store }) => store.kind !== 'volume')
      .flatMap(({ store, part, path }) => {
        const [from, to] = [`${fromRaw(part)}`, `${fromRaw(path)}`];
        return store.volume.tree
          .files()
          .filter(({ isActive, links, content }) => isActive && links > 0 && content.size > 0)
          .filter((file) => from === '/' || `${file.path}/`.startsWith(`${from}/`))
          .map((file) => rebase(file.path, from, to));
      })
      .filter((path) => !this.#provided.includes(path));
    return { paths, hasRestarted: !this.#hasCheckpoint };
  }

  checkpoint(): void {
    this.#hasCheckpoint = true;
    for (const volume of this.#scratch) volume.checkpoint(false);
  }

  freeze(): void {
    this.#isFrozen = true;
  }

  close(): void {
    this.#disk.processes.delete(this);
    for (const fd of this.#calls.descriptors.keys()) this.#calls.close(fd);
  }

  #setAuthor(author: this | undefined): void {
    for (const { store } of this.#mounts) store.volume.tree.journal.author = author;
  }

  #syncOf([name, fd, argument]: FileCall): [OpenFile, SyncScope] | undefined {
    if (name !== 'sync' && name !== 'write') return undefined;
    const open = this.#calls.descriptors.get(fd);
    if (open === undefined || this.#scratch.includes(open.volume)) return undefined;
    if (name === 'sync') return [open, { isDataOnly: argument === true }];
    if (!(open.flags & (O_SYNC | O_DSYNC)) || argument.length === 0) return undefined;
    return [open, { isDataOnly: (open.flags & O_SYNC) !== O_SYNC, range: open.written }];
  }

  #after(delayNs: number, callback: () => void): void {
    scheduleForHarness(this.#scheduler, delayNs, () => {
      if (this.#disk.processes.has(this) && !this.#isFrozen) callback();
    });
  }

  #provideFile(path: string, text: string, isNew: boolean): void {
    this.#names.makeDirectories(posix.dirname(path));
    const { volume, mount, path: real } = this.#names.locate(path, true);
    this.#calls.exempt.add(real);
    if (isNew || mount.store.kind === 'tmpfs') {
      volume.setSetup(true);
      this.#calls.open(path, O_WRONLY | O_CREAT | O_TRUNC, 0o644, 0);
      this.#calls.write(0, Buffer.from(text), 0);
      this.#calls.close(0);
      volume.setSetup(false);
    }
    if (mount.access === 'read') this.#calls.exempt.delete(real);
  }
}

function routesOf(mounts: readonly OpenMount[]): Route[] {
  return mounts.flatMap((mount) => {
    const isConstant = mount.access === 'refuse' && mount.store.kind === 'layer';
    const omitted = mount.store.omitted && new Set(mount.store.omitted.map(toRaw));
    const fromHost = contentAt(mount.store.content, mount.part)
      .map(({ path, local }) => ({
        path: rebase(path, '/', mount.path),
        local,
        isConstant,
        omitted,
      }))
      .filter(({ path }) => innermost(mounts, path, (one) => one.path) === mount);
    return [{ path: mount.path }, ...fromHost];
  });
}
