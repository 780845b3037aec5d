// The files of one process: sets them up, and runs its system calls in virtual time.

import { constants } from 'node:fs';
import { posix } from 'node:path';
import type { FaultyVolume } from '../../disk/model/faulty-volume.ts';
import { File } from '../../disk/model/inodes.ts';
import type { SyncScope } from '../../disk/model/tree.ts';
import { NOT_DATA } from '../../disk/statistics.ts';
import { type Scheduler, scheduleForHarness } from '../scheduler.ts';
import { type FileCall, FileFailure, type FileResult, perform, toRaw } from './calls.ts';
import { FileSystem, isWritable, type OpenFile } from './file-system.ts';
import { Namespace } from './namespace.ts';
import type { DiskProcess, NodeDisk } from './node-disk.ts';
import type { FileLayout, ProcessFiles } from './types.ts';

const { O_CREAT, O_DSYNC, O_SYNC, O_TRUNC, O_WRONLY } = constants;
/** The duration of a call that the page cache serves. A loop of calls therefore advances time. */
const CALL_NS = 10_000;

export class SimProcessFiles implements ProcessFiles, DiskProcess {
  readonly roots: readonly string[];
  /** Not /tmp, which would hide a program that is installed there. */
  readonly temporary = '/ordeal-tmp';
  readonly #disk: NodeDisk;
  readonly #scheduler: Scheduler;
  readonly #scratch: FaultyVolume;
  readonly #calls: FileSystem;
  #isFrozen = false;

  constructor(disk: NodeDisk, scheduler: Scheduler, layout: FileLayout) {
    const normalize = (path: string): string => posix.resolve('/', path);
    const volumes = layout.volumes
      .map(normalize)
      .sort()
      .map((path) => disk.volume(path));
    this.roots = [this.temporary, ...layout.volumes, ...Object.keys(layout.files)].map(normalize);
    this.#disk = disk;
    this.#scheduler = scheduler;
    this.#scratch = disk.createScratch();
    const names = new Namespace(this.#scratch, this.roots.map(toRaw));
    this.#calls = new FileSystem(names, (volume, change) => disk.decide(volume, change));
    this.#makeDirectories(this.temporary);
    for (const volume of volumes) {
      volume.setSetup(true);
      this.#makeDirectories(toRaw(volume.label));
      names.mount(volume);
    }
    for (const [path, text] of Object.entries(layout.files))
      this.#writeFile(toRaw(normalize(path)), text);
    for (const volume of volumes) volume.setSetup(false);
    disk.processes.add(this);
  }

  execute(call: FileCall, wallMs: () => number, reply: (result: FileResult) => void): void {
    this.#after(CALL_NS, () => {
      this.#disk.wallMs = wallMs();
      const result = perform(this.#calls, call);
      if (this.#isFrozen) return;
      // This frees removed temporary files.
      this.#scratch.tree.journal.commit();
      const synced = 'value' in result ? this.#syncOf(call) : undefined;
      if (synced === undefined) return reply(result);
      const { beforeNs, afterNs, flush } = this.#disk.beginSync(...synced);
      this.#after(beforeNs, () => {
        const outcome = flush() ? result : new FileFailure('EIO');
        this.#after(afterNs, () => reply(outcome));
      });
    });
  }

  outsideFiles(): string[] {
    return [...this.#calls.descriptors.values()]
      .filter(({ volume, flags }) => volume === this.#scratch && isWritable(flags))
      .filter(({ inode }) => inode instanceof File && inode.isActive && inode.links > 0)
      .map(({ inode }) => inode.path)
      .filter((path) => !NOT_DATA.test(path));
  }

  checkpoint(): void {
    this.#scratch.checkpoint(false);
  }

  freeze(): void {
    this.#isFrozen = true;
  }

  close(): void {
    this.#disk.processes.delete(this);
    for (const fd of this.#calls.descriptors.keys()) this.#calls.close(fd);
  }

  #syncOf([name, fd, argument]: FileCall): [OpenFile, SyncScope] | undefined {
    if (name !== 'sync' && name !== 'write') return undefined;
    const open = this.#calls.descriptors.get(fd);
    if (open === undefined || open.volume === this.#scratch) return undefined;
    if (name === 'sync') return [open, { isDataOnly: argument === true }];
    if (!(open.flags & (O_SYNC | O_DSYNC)) || argument.length === 0) return undefined;
    return [open, { isDataOnly: (open.flags & O_SYNC) !== O_SYNC, range: open.written }];
  }

  #after(delayNs: number, callback: () => void): void {
    scheduleForHarness(this.#scheduler, delayNs, () => {
      if (this.#disk.processes.has(this) && !this.#isFrozen) callback();
    });
  }

  #makeDirectories(path: string): void {
    if (path === '/') return;
    this.#makeDirectories(posix.dirname(path));
    this.#setUp(['mkdir', path, 0o755]);
  }

  #writeFile(path: string, text: string): void {
    this.#makeDirectories(posix.dirname(path));
    this.#setUp(['open', path, O_WRONLY | O_CREAT | O_TRUNC, 0o644, 0]);
    this.#calls.write(0, Buffer.from(text), 0);
    this.#calls.close(0);
  }

  #setUp(call: FileCall): void {
    const result = perform(this.#calls, call);
    if ('value' in result || result.code === 'EEXIST') return;
    throw new Error(`cannot create ${call[1]} on the simulated disk: ${result.code}`);
  }
}
