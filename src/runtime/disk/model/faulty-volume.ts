// One data directory: applies the active disk faults to its I/O, and counts their effects.

import { constants } from 'node:os';
import picomatch from 'picomatch';
import { literalPattern } from '../../../base/patterns.ts';
import type { Random } from '../../../base/random.ts';
import type { DiskState } from '../../abilities/disks.ts';
import type { PowerFate } from '../../faults.ts';
import { type IoCounts, noIo } from '../api.ts';
import { FirstStart, type IsServer } from './first-start.ts';
import { File, type Inode } from './inodes.ts';
import { losePower, type TreeLoss } from './power-loss.ts';
import type { SyncScope, Tree } from './tree.ts';

/**
 * A full disk fails `data` and `allocation`, and a write error only `data`. The writeback of a
 * `mapping` never fails, because the kernel would silently drop the page.
 */
export type Change = 'data' | 'allocation' | 'mapping' | 'metadata';

type Named = Pick<Inode, 'path'>;

const { EIO, ENOSPC } = constants.errno;
const FAILED_FILES_MAX = 1_000;

export class FaultyVolume {
  /** See `VolumePlace.label`. */
  readonly label: string;
  readonly tree: Tree;
  readonly firstStart: FirstStart;
  counts: IoCounts = noIo();
  /** The number of failed syncs by path, for the files that failed most recently. */
  readonly failedSyncs = new Map<string, number>();
  /** `failing`: the node is about to be killed, and no sync completes before that. */
  power: 'on' | 'failing' | 'off' = 'on';
  readonly #errors: Random;
  readonly #losses: Random;
  #state: DiskState = {};
  #isTarget: (file: Named) => boolean = () => true;
  /** What Ordeal has changed while it sets the node up; null at other times. */
  #setUp: Set<Named> | null = null;
  /** The files that programs have written to since the last wipe. */
  #changed = new WeakSet<Named>();

  constructor(label: string, tree: Tree, random: Random) {
    this.label = label;
    this.tree = tree;
    this.firstStart = new FirstStart(tree);
    this.#errors = random.fork('errors');
    this.#losses = random.fork('losses');
  }

  get isFull(): boolean {
    return this.#state.full === true;
  }

  get isInSetup(): boolean {
    return this.#setUp !== null;
  }

  /** The path by which users know a file. */
  shown({ path }: Named): string {
    return this.label === '' ? path.slice(1) || '.' : `${this.label}${path}`;
  }

  /** A relative pattern matches at any depth. Without patterns, all files match. */
  matcher(patterns: readonly string[] | undefined): (file: Named) => boolean {
    if (patterns === undefined) return () => true;
    const globs = patterns.map((one) => (one.startsWith('/') ? one.slice(1) : `**/${one}`));
    const matches = picomatch(globs, { dot: true });
    const literals = patterns.flatMap((one) => literalPattern(one) ?? []);
    return ({ path }) => {
      const whole = `${this.label}${path}`;
      return matches(whole.slice(1)) || literals.some((literal) => literal.test(whole));
    };
  }

  setState(state: DiskState): void {
    this.#state = state;
    this.#isTarget = this.matcher(state.files);
  }

  /** Changes during setup are free of faults, not counted, and durable when it ends. */
  setSetup(isOn: boolean): void {
    for (const changed of this.#setUp ?? []) {
      this.tree.journal.commit();
      if (changed instanceof File) this.tree.sync(changed);
    }
    this.#setUp = isOn ? new Set() : null;
  }

  checkpoint(savesOlder: boolean, isServer: IsServer = () => false): void {
    this.firstStart.end(isServer);
    for (const file of this.tree.files()) file.isActive = false;
    this.tree.savesOlder = savesOlder;
    this.counts = noIo();
  }

  /** Returns the error number of a read, or 0. */
  admitRead(file: File): number {
    this.counts.reads++;
    if (!this.#happens(this.#stateOf(file).readFailPercent)) return 0;
    this.counts.failedReads++;
    return EIO;
  }

  /** Returns the error number of a change, or 0. */
  admit(change: Change, target: Named): number {
    if (this.power === 'off') return EIO;
    if (this.#setUp !== null) {
      this.#setUp.add(target);
      return 0;
    }
    this.counts.writes++;
    if (change === 'data' || change === 'mapping') this.#changed.add(target);
    const { full = false, writeFailPercent } = this.#stateOf(target);
    const isFull = full && (change === 'data' || change === 'allocation');
    if (!isFull && !(change === 'data' && this.#happens(writeFailPercent))) return 0;
    this.counts.failedWrites++;
    return isFull ? ENOSPC : EIO;
  }

  /** The existing files that programs have written to, unlike those that only Ordeal provided. */
  writtenFiles(): File[] {
    const { tree } = this;
    // The name of an empty file may be data too.
    const isWritten = (file: File): boolean =>
      this.#changed.has(file) || (file.content.size === 0 && !tree.isInitial(file));
    return tree.files().filter((file) => file.links > 0 && isWritten(file));
  }

  wipe(): void {
    this.tree.wipe();
    this.firstStart.noteSync();
    this.#changed = new WeakSet();
  }

  losePower(fate: PowerFate): TreeLoss {
    return losePower(this.tree, fate, this.#losses);
  }

  /** Returns the milliseconds by which a fault delays this sync. */
  beginSync(inode: Inode): number {
    this.counts.syncs++;
    const { syncDelayMs = 0 } = this.#stateOf(inode);
    if (syncDelayMs > 0) this.counts.slowed++;
    return syncDelayMs;
  }

  /** Returns the error number of a sync, or 0. */
  completeSync(inode: Inode, scope: SyncScope): number {
    if (this.power === 'off') return EIO;
    const { syncFailPercent, syncLiePercent, dropsPages } = this.#stateOf(inode);
    if (this.#happens(syncFailPercent)) return this.failSync(inode, scope, dropsPages === true);
    if (this.#happens(syncLiePercent)) {
      this.counts.lied++;
      return 0;
    }
    this.tree.sync(inode, scope);
    this.firstStart.noteSync(inode);
    const isComplete = inode instanceof File && inode.content.dirty.all.length === 0;
    if (isComplete) inode.syncedAtMs = this.tree.medium.monotonicMs();
    return 0;
  }

  /** Returns the error number. With `dropsPages`, the dirty pages count as clean, as in Linux. */
  failSync(inode: Inode, scope: SyncScope, dropsPages: boolean): number {
    this.#countFailedSync(this.shown(inode));
    if (dropsPages && inode instanceof File) inode.content.dropDirty(scope.range);
    return EIO;
  }

  /** A `sync` or `syncfs` that has already returned, so that no fault applies to it. */
  syncAll(): void {
    this.tree.syncAll();
    this.firstStart.noteSync();
    const nowMs = this.tree.medium.monotonicMs();
    for (const file of this.tree.files()) file.syncedAtMs = nowMs;
  }

  #countFailedSync(path: string): void {
    const { failedSyncs } = this;
    const count = (failedSyncs.get(path) ?? 0) + 1;
    this.counts.failed++;
    failedSyncs.delete(path);
    failedSyncs.set(path, count);
    const [oldest = path] = failedSyncs.keys();
    if (failedSyncs.size > FAILED_FILES_MAX) failedSyncs.delete(oldest);
  }

  #stateOf(file: Named): DiskState {
    return this.#setUp === null && this.#isTarget(file) ? this.#state : {};
  }

  #happens(percent = 0): boolean {
    return percent > 0 && this.#errors.float() * 100 < percent;
  }
}
