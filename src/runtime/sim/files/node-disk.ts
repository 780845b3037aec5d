// The disk of one simulated server: its volumes, which outlive its processes, and its syncs.

import type { Random } from '../../../base/random.ts';
import type { NodeId } from '../../../node/types.ts';
import type { DataLoss, DiskDamage, DiskState, DiskStatistics } from '../../abilities/disks.ts';
import type { FileDecision } from '../../abilities/points.ts';
import type { ModifiedFiles } from '../../disk/api.ts';
import type { FaultyVolume } from '../../disk/model/faulty-volume.ts';
import { describeChange, type FileChange } from '../../disk/model/file-change.ts';
import { File } from '../../disk/model/inodes.ts';
import type { SyncScope } from '../../disk/model/tree.ts';
import {
  damageOneFile,
  LISTED_FILES_MAX,
  listFailedSyncs,
  sumCounts,
  sumLosses,
  wipeVolumes,
} from '../../disk/model/volume-group.ts';
import { OutsideFiles } from '../../disk/outside-files.ts';
import { toDataLoss, toStatistics } from '../../disk/statistics.ts';
import { lossWarnings } from '../../disk/warnings.ts';
import type { PowerFate, UnsyncedFate } from '../../faults.ts';
import type { ClusterSpec } from '../../types.ts';
import { drawLatencyNs } from '../latency.ts';
import { durationNs } from '../scheduler.ts';
import type { World } from '../world.ts';
import { toRaw } from './calls.ts';
import type { Found, OpenMount } from './namespace.ts';
import { outermostFirst } from './paths.ts';
import type { Stores, StoreTable } from './stores.ts';
import type { FileLayout } from './types.ts';

export interface NodeDiskOptions {
  readonly node: NodeId;
  readonly world: World;
  readonly stores: Stores;
  readonly isHelper: boolean;
  /** The disks of all nodes and helpers. */
  readonly disks: ReadonlyMap<NodeId, NodeDisk>;
  readonly random: Random;
  readonly gate?: ClusterSpec['gate'];
  readonly onWarning?: ClusterSpec['onWarning'];
  powerOff(reason: string, isRequested: boolean): void;
}

export interface DiskProcess {
  /** The data files that it is writing outside the volumes. */
  outsideFiles(): string[];
  modifiedFiles(): ModifiedFiles;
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
  readonly stores: Stores;
  /** The volumes that it may write to. */
  readonly volumes: FaultyVolume[] = [];
  readonly processes = new Set<DiskProcess>();
  /** Whether a process has tried to open a possible data file for writing, even in vain. */
  hasTriedToWrite = false;
  /** What a crash during its next sync does; null if none was requested. */
  #armed: { readonly fate: UnsyncedFate; readonly volumes: readonly FaultyVolume[] } | null = null;
  #skippedSyncs = 0;
  readonly #options: NodeDiskOptions;
  readonly #containers = new Map<string, { definition: string; layers: StoreTable }>();
  readonly #syncs: Random;
  readonly #targets: Random;
  readonly #losses: DataLoss[] = [];
  readonly #damages: string[] = [];
  readonly #outside: OutsideFiles;
  #state: DiskState = {};
  /** The volumes to which that state applies. */
  #faulted: FaultyVolume[] = [];
  /** The volumes that its latest fault left out, because others write to them. */
  #shared: readonly FaultyVolume[] = [];

  constructor(options: NodeDiskOptions) {
    const { stores, random } = options;
    this.#options = options;
    this.#outside = new OutsideFiles(options.node, options.onWarning);
    this.#syncs = random.fork('syncs');
    this.#targets = random.fork('damage');
    this.stores = stores;
  }

  get isDamaged(): boolean {
    return this.#damages.length > 0;
  }

  /** Returns the mounts of a new process, outermost first, and whether its container is new. */
  mount({ container, mounts }: FileLayout): { mounts: OpenMount[]; isNew: boolean } {
    const { stores, random } = this.#options;
    const previous = container && this.#containers.get(container.name);
    const isNew = previous === undefined || previous.definition !== container?.definition;
    const layers: StoreTable = isNew ? new Map() : previous.layers;
    if (container !== undefined) this.#containers.set(container.name, { ...container, layers });
    const tables = {
      volume: stores.shared,
      shared: stores.shared,
      layer: layers,
      tmpfs: new Map(),
    };
    const visible = new Map(mounts.map((mount) => [mount.path, mount]));
    const opened = outermostFirst([...visible.values()]).map((mount): OpenMount => {
      const store = stores.open(tables[mount.store.kind], mount, random);
      const part = toRaw(mount.part ?? '/');
      const root = stores.host.provide(store.volume.tree, part);
      // A mounted file outlives its name.
      root.lookups++;
      const isWritten = mount.access === 'write' && !mount.isNested && !(root instanceof File);
      if (store.kind === 'volume' && isWritten) this.#assign(store.volume);
      return { ...mount, path: toRaw(mount.path), store, part, root };
    });
    return { mounts: opened, isNew };
  }

  setState(state: DiskState): void {
    this.#state = state;
    for (const volume of this.#faulted) volume.setState({});
    this.#faulted = this.#exclusive();
    for (const volume of this.#faulted) volume.setState(state);
  }

  /** Arms a crash for the sync that follows `skipped` others. Null cancels it. */
  arm(fate: UnsyncedFate | null, skipped = 0): void {
    this.#skippedSyncs = skipped;
    this.#armed = fate === null ? null : { fate, volumes: this.#exclusive() };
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
    const wasArmed = this.#armed?.volumes.includes(volume) === true && this.#skippedSyncs-- <= 0;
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
        const fate = wasArmed ? (this.#armed?.fate ?? null) : null;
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
    this.#armed = null;
    this.#findOutside();
    powerOff(reason, true);
    for (const process of this.processes) process.close();
    // A shared volume loses power with the last of its writers.
    const losses = this.#unshared((other) => other.processes.size > 0).map((volume) => ({
      volume,
      ...volume.losePower(fate),
    }));
    const loss = sumLosses(losses, this.stores.medium.monotonicMs());
    this.#losses.push(toDataLoss(loss, now, now));
    for (const warning of lossWarnings(loss)) this.#options.onWarning?.(warning);
  }

  damage(damage: DiskDamage): string | null {
    if (damage.type === 'wipe') return this.#wipe(damage);
    const done = damageOneFile(this.#exclusive(), damage, this.#targets);
    this.stores.host.changed(done?.file, 'all');
    if (done !== null) this.#damages.push(done.description);
    return done?.description ?? null;
  }

  /** The next start has new containers, and so provides their files again. */
  #wipe({ isReplacement }: DiskDamage): string | null {
    const description = wipeVolumes(this.#exclusive());
    if (description === null) return null;
    this.#containers.clear();
    if (!isReplacement) this.#damages.push(description);
    return description;
  }

  statistics(): DiskStatistics {
    this.#findOutside();
    return toStatistics(sumCounts(this.volumes), this.#damages, {
      model: this.stores.model,
      volumes: this.volumes.length,
      losses: [...this.#losses],
      outside: [...this.#outside.data].slice(0, LISTED_FILES_MAX),
      shared: this.#shared.map(({ label }) => label),
      failedSyncs: listFailedSyncs(this.volumes),
    });
  }

  #findOutside(): void {
    for (const process of this.processes) {
      for (const path of process.outsideFiles()) this.#outside.data.add(path);
      this.#outside.addModified(process.modifiedFiles(), this.volumes.length > 0);
    }
  }

  #assign(volume: FaultyVolume): void {
    if (this.volumes.includes(volume)) return;
    this.volumes.push(volume);
    if (Object.keys(this.#state).length > 0) this.setState(this.#state);
  }

  /** The volumes that no other node, and no running helper, writes to. */
  #exclusive(): FaultyVolume[] {
    return this.#unshared((other) => !other.#options.isHelper || other.processes.size > 0);
  }

  #unshared(matters: (other: NodeDisk) => boolean): FaultyVolume[] {
    const others = [...this.#options.disks.values()].filter((one) => one !== this && matters(one));
    this.#shared = this.volumes.filter((one) =>
      others.some(({ volumes }) => volumes.includes(one)),
    );
    return this.volumes.filter((volume) => !this.#shared.includes(volume));
  }

  #happens(ppm: number): boolean {
    return ppm > 0 && this.#syncs.chance(ppm, MILLION);
  }
}
