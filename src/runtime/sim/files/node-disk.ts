// The disk of one simulated server: its volumes, which outlive its processes, and its syncs.

import { constants } from 'node:fs';
import type { Random } from '../../../base/random.ts';
import type { NodeId } from '../../../node/types.ts';
import type { DataLoss, DiskDamage, DiskState, DiskStatistics } from '../../abilities/disks.ts';
import type { FileDecision } from '../../abilities/points.ts';
import type { Medium } from '../../disk/model/backing-file.ts';
import { FaultyVolume } from '../../disk/model/faulty-volume.ts';
import { describeChange, type FileChange } from '../../disk/model/file-change.ts';
import { File } from '../../disk/model/inodes.ts';
import { type SyncScope, Tree } from '../../disk/model/tree.ts';
import {
  damageOneFile,
  LISTED_FILES_MAX,
  listFailedSyncs,
  sumCounts,
  sumLosses,
} from '../../disk/model/volume-group.ts';
import { toDataLoss, toStatistics } from '../../disk/statistics.ts';
import type { CrashModel, PowerFate, UnsyncedFate } from '../../faults.ts';
import type { ClusterSpec } from '../../types.ts';
import { drawLatencyNs } from '../latency.ts';
import { durationNs } from '../scheduler.ts';
import type { World } from '../world.ts';
import { OWNER } from './calls.ts';
import { MemoryFile } from './memory-file.ts';
import type { Found } from './namespace.ts';

export interface NodeDiskOptions {
  readonly node: NodeId;
  readonly world: World;
  readonly model: CrashModel;
  readonly random: Random;
  readonly gate?: ClusterSpec['gate'];
  powerOff(reason: string, isRequested: boolean): void;
}

export interface DiskProcess {
  /** The data files that it is writing outside the volumes. */
  outsideFiles(): string[];
  checkpoint(): void;
  /** No system call takes effect or returns from now on. */
  freeze(): void;
  close(): void;
}

/**
 * A sync takes effect at a random instant of its duration. A program can therefore rely neither on
 * a sync that has not returned, nor on one that began before its write.
 */
export interface PendingSync {
  readonly beforeNs: number;
  readonly afterNs: number;
  /** Returns whether the sync reports success. It may kill the node. */
  flush(): boolean;
}

const MILLION = 1_000_000;

export class NodeDisk {
  readonly volumes: FaultyVolume[] = [];
  readonly processes = new Set<DiskProcess>();
  /** The node's wall clock at its latest system call. */
  wallMs: number;
  /** What a crash during its next sync does; null if none was requested. */
  armed: UnsyncedFate | null = null;
  readonly #options: NodeDiskOptions;
  readonly #medium: Medium;
  readonly #syncs: Random;
  readonly #targets: Random;
  readonly #losses: DataLoss[] = [];
  readonly #damages: string[] = [];
  readonly #outside = new Set<string>();
  #state: DiskState = {};
  #savesOlder = false;

  constructor(options: NodeDiskOptions) {
    const { world, random } = options;
    this.#options = options;
    this.#syncs = random.fork('syncs');
    this.#targets = random.fork('damage');
    this.wallMs = world.profile.epochMs;
    this.#medium = {
      createFile: () => new MemoryFile(),
      wallNs: () => BigInt(Math.floor(this.wallMs)) * 1_000_000n,
      monotonicMs: () => world.scheduler.now / 1e6,
    };
  }

  get isDamaged(): boolean {
    return this.#damages.length > 0;
  }

  /** Creates the volume at its first use. */
  volume(path: string): FaultyVolume {
    const existing = this.volumes.find(({ label }) => label === path);
    if (existing !== undefined) return existing;
    const volume = this.#createVolume(path, this.#options.model);
    volume.setState(this.#state);
    volume.tree.savesOlder = this.#savesOlder;
    volume.tree.tearsInHalf = this.#options.gate?.file !== undefined;
    this.volumes.push(volume);
    return volume;
  }

  /** A volume that no fault reaches. */
  createScratch(): FaultyVolume {
    return this.#createVolume('', 'posix');
  }

  setState(state: DiskState): void {
    this.#state = state;
    for (const volume of this.volumes) volume.setState(state);
  }

  checkpoint(savesOlder: boolean): void {
    this.#savesOlder = savesOlder;
    for (const volume of this.volumes) volume.checkpoint(savesOlder);
    for (const process of this.processes) process.checkpoint();
  }

  /** Submits a change to the gate, if the run has one. */
  decide(volume: FaultyVolume, change: FileChange): FileDecision {
    const { node, gate } = this.#options;
    if (gate?.file === undefined || volume.isInSetup || !this.volumes.includes(volume))
      return 'pass';
    const decision = gate.file({ ...describeChange(change, volume, this.volumes), node });
    if (decision === 'stop') for (const process of this.processes) process.freeze();
    return decision;
  }

  beginSync({ volume, inode }: Found, scope: SyncScope): PendingSync {
    const { node, world } = this.#options;
    const { syncLatency, slowSyncPpm, slowSyncLatency } = world.profile.disk;
    if (world.events.isWatched) world.events.happened(node, 'syncs', '');
    let delayNs = drawLatencyNs(syncLatency, this.#syncs);
    if (this.#happens(slowSyncPpm)) delayNs += drawLatencyNs(slowSyncLatency, this.#syncs);
    const slowedNs = durationNs(volume.beginSync(inode));
    const wasArmed = this.armed !== null;
    if (!wasArmed) delayNs += slowedNs;
    const beforeNs = Math.round(delayNs * this.#syncs.float());
    return {
      beforeNs,
      afterNs: delayNs - beforeNs,
      flush: () => {
        const name = inode instanceof File ? 'sync' : 'sync-directory';
        const decision = this.decide(volume, { name, path: inode.path, inode });
        if (decision === 'fail') volume.failSync(inode, scope, true);
        if (decision !== 'pass') return false;
        const fate = wasArmed ? this.armed : null;
        if (fate === null) return volume.completeSync(inode, scope) === 0;
        if (fate === 'kept') volume.tree.sync(inode, scope);
        this.cutPower(fate === 'torn' ? 'torn' : 'lost', `${node} was killed during a sync`);
        return false;
      },
    };
  }

  cutPower(fate: PowerFate, reason: string): void {
    const { world, powerOff } = this.#options;
    const { now } = world.scheduler;
    this.armed = null;
    this.#findOutside();
    powerOff(reason, true);
    for (const process of this.processes) process.close();
    const losses = this.volumes.map((volume) => ({ volume, ...volume.losePower(fate) }));
    this.#losses.push(toDataLoss(sumLosses(losses, this.#medium.monotonicMs()), now, now));
  }

  damage(damage: DiskDamage): string | null {
    const done = damageOneFile(this.volumes, damage, this.#targets);
    if (done !== null) this.#damages.push(done.description);
    return done?.description ?? null;
  }

  statistics(): DiskStatistics {
    this.#findOutside();
    return toStatistics(sumCounts(this.volumes), this.#damages, {
      model: this.#options.model,
      volumes: this.volumes.length,
      losses: [...this.#losses],
      outside: [...this.#outside].slice(0, LISTED_FILES_MAX),
      shared: [],
      failedSyncs: listFailedSyncs(this.volumes),
    });
  }

  #findOutside(): void {
    for (const process of this.processes) {
      for (const path of process.outsideFiles()) this.#outside.add(path);
    }
  }

  #createVolume(label: string, model: CrashModel): FaultyVolume {
    const tree = new Tree(this.#medium, model, { mode: constants.S_IFDIR | 0o755, ...OWNER });
    return new FaultyVolume(label, tree, this.#options.random.fork(`volume:${label}`));
  }

  #happens(ppm: number): boolean {
    return ppm > 0 && this.#syncs.chance(ppm, MILLION);
  }
}
