// One mounted data directory: its syncs and power losses take real time.

import { readlinkSync, statfsSync } from 'node:fs';
import { constants } from 'node:os';
import { createRealClock, hostMonotonicMs, sleep } from '../../../base/clock.ts';
import { assert } from '../../../base/errors.ts';
import type { Random } from '../../../base/random.ts';
import type { PowerFate } from '../../faults.ts';
import type { VolumePlace } from '../api.ts';
import { CACHE_MS } from '../fuse/protocol.ts';
import { FaultyVolume } from '../model/faulty-volume.ts';
import { Directory, File, type Inode } from '../model/inodes.ts';
import type { TreeLoss } from '../model/power-loss.ts';
import type { SyncScope, Tree } from '../model/tree.ts';
import { isKilled } from './processes.ts';

const { EIO } = constants.errno;
const clock = createRealClock();
/** How long a sync waits for an announced kill. It then completes, which is always correct. */
const KILL_WAIT_MS = 5_000;
const KILL_POLL_MS = 10;
/** The kernel's timeouts are rounded to its timer ticks. */
const TICKS_MS = 30;

export class Volume extends FaultyVolume {
  readonly place: VolumePlace;
  /** The mount point, without symbolic links. */
  readonly realPath: string;
  /** Called when a sync begins. */
  onSync: ((inode: Inode, scope: SyncScope) => void) | null = null;
  /** See `VolumeLoss.assumed`. */
  readonly assumed = new Set<string>();
  /** See `VolumeLoss.reliedOnSyncAll`. */
  reliedOnSyncAll = false;
  /** The number of open directory handles. */
  openDirectories = 0;
  readonly #base: string;

  /** `base` is the link in /proc/self/fd to the real directory below the mount. */
  constructor(place: VolumePlace, base: string, tree: Tree, random: Random) {
    super(place.label, tree, random);
    this.place = place;
    this.realPath = readlinkSync(base);
    this.#base = base;
  }

  inode(id: number): Inode {
    const inode = this.tree.inodes.get(id);
    assert(inode !== undefined, 'an inode exists while the kernel refers to it');
    return inode;
  }

  file(id: number): File {
    const inode = this.inode(id);
    assert(inode instanceof File, 'the kernel has checked that it is a file');
    return inode;
  }

  directory(id: number): Directory {
    const inode = this.inode(id);
    assert(inode instanceof Directory, 'the kernel has checked that it is a directory');
    return inode;
  }

  space(): [totalBytes: number, freeBytes: number] {
    const { blocks, bavail, bsize } = statfsSync(this.#base);
    return [blocks * bsize, this.isFull ? 0 : bavail * bsize];
  }

  /** Returns the error number of a sync, or 0. */
  sync(inode: Inode, scope: SyncScope, pid: number, mustFail = false): number | Promise<number> {
    const syncDelayMs = this.beginSync(inode);
    if (mustFail) return this.failSync(inode, scope, true);
    this.onSync?.(inode, scope);
    if (syncDelayMs <= 0 && this.power !== 'failing') return this.completeSync(inode, scope);
    return this.#syncLater(inode, scope, pid, syncDelayMs);
  }

  /** The node's processes must have ended. */
  async cutPower(fate: PowerFate): Promise<TreeLoss> {
    const loss = this.losePower(fate);
    await this.expireCaches();
    return loss;
  }

  /** Refuses changes until the kernel's cached names and attributes have expired. */
  async expireCaches(): Promise<void> {
    this.power = 'off';
    await sleep(clock, CACHE_MS + TICKS_MS);
    for (const file of this.tree.files()) file.isStale = true;
    this.power = 'on';
  }

  /** A thread that waits for a reply cannot die, so the wait ends when it has been killed. */
  async #syncLater(inode: Inode, scope: SyncScope, pid: number, delayMs: number): Promise<number> {
    const due = hostMonotonicMs() + delayMs;
    for (;;) {
      const leftMs = due + (this.power === 'failing' ? KILL_WAIT_MS : 0) - hostMonotonicMs();
      if (leftMs <= 0) return this.completeSync(inode, scope);
      await sleep(clock, Math.min(leftMs, KILL_POLL_MS));
      if (isKilled(pid)) return EIO;
    }
  }
}
