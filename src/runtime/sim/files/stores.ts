// Creates the file trees of a run, and keeps those that nodes can share.

import type { Random } from '../../../base/random.ts';
import type { Medium } from '../../disk/model/backing-file.ts';
import { FaultyVolume } from '../../disk/model/faulty-volume.ts';
import type { IsServer } from '../../disk/model/first-start.ts';
import { Tree } from '../../disk/model/tree.ts';
import type { CrashModel } from '../../faults.ts';
import type { ClusterSpec } from '../../types.ts';
import type { World } from '../world.ts';
import { toRaw } from './calls.ts';
import { HostContent, NEW_DIRECTORY } from './host-content.ts';
import { MemoryFile, type Usage } from './memory-file.ts';
import { outermostFirst } from './paths.ts';
import type { FileMount, PathPair, Store } from './types.ts';

/** A store as its first user defined it, with raw paths. */
export interface OpenStore extends Store {
  readonly volume: FaultyVolume;
  readonly usage: Usage;
}

/** By `Store.id`. */
export type StoreTable = Map<string, OpenStore>;

export class Stores {
  readonly host = new HostContent();
  readonly shared: StoreTable = new Map();
  /** The ids of the volumes whose initial files belong to root. */
  readonly rootOwned = new Set<string>();
  readonly model: CrashModel;
  readonly medium: Medium;
  /** The wall clock of the node that made the latest system call. */
  wallMs: number;
  readonly #spec: ClusterSpec;
  #savesOlder = false;

  constructor(world: World, spec: ClusterSpec) {
    this.#spec = spec;
    this.model = spec.fileSystem?.model ?? 'ext4';
    this.wallMs = world.profile.epochMs;
    this.medium = {
      createFile: () => new MemoryFile(),
      wallNs: () => BigInt(Math.floor(this.wallMs)) * 1_000_000n,
      monotonicMs: () => world.scheduler.now / 1e6,
    };
  }

  /** Adds the mount's store to the table at its first use. */
  open(table: StoreTable, { path, store }: FileMount, random: Random): OpenStore {
    const existing = table.get(store.id);
    if (existing !== undefined) return existing;
    const isVolume = store.kind === 'volume';
    const usage = { bytes: 0 };
    const medium = { ...this.medium, createFile: () => new MemoryFile(undefined, usage) };
    const tree = new Tree(medium, isVolume ? this.model : 'posix', NEW_DIRECTORY);
    tree.savesOlder = isVolume && this.#savesOlder;
    tree.tearsInHalf = this.#spec.gate?.file !== undefined;
    const content = outermostFirst(store.content).map(toRawPair);
    for (const pair of content) this.host.graft(tree, pair);
    for (const omitted of store.omitted ?? []) this.host.omit(tree, toRaw(omitted));
    if (isVolume && this.#spec.needs?.includes('wipe-disks')) tree.saveInitial();
    const volume = new FaultyVolume(store.label ?? path, tree, random.fork(`volume:${path}`));
    const opened = { ...store, content, volume, usage };
    table.set(store.id, opened);
    return opened;
  }

  checkpoint(isServer: IsServer): void {
    this.#savesOlder = this.#spec.needs?.includes('restore-files') === true;
    for (const { kind, volume } of this.shared.values())
      if (kind === 'volume') volume.checkpoint(this.#savesOlder, isServer);
  }
}

export function toRawPair({ path, local }: PathPair): PathPair {
  return { path: toRaw(path), local: toRaw(local) };
}
