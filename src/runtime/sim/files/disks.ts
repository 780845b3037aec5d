// Storage faults for simulated servers. The crash model is that of real servers (runtime/disk).

import { CapabilityError } from '../../../base/errors.ts';
import type { Random } from '../../../base/random.ts';
import type { NodeId } from '../../../node/types.ts';
import type { DiskDamage, Disks } from '../../abilities/disks.ts';
import { damageLimit } from '../../deployment/damage-limit.ts';
import { needsFileSystem } from '../../disk/capabilities.ts';
import { testedServers } from '../../disk/tested-servers.ts';
import type { ClusterSpec } from '../../types.ts';
import type { World } from '../world.ts';
import { FileFailure } from './calls.ts';
import { NodeDisk } from './node-disk.ts';
import { SimProcessFiles } from './process-files.ts';
import { Stores } from './stores.ts';
import type { FileLayout, ProcessFiles } from './types.ts';
import { type Copies, checkSharing, findCopies, type UsedMount } from './volume-mounts.ts';

export interface SimServerDisksOptions {
  readonly world: World;
  readonly spec: ClusterSpec;
  readonly random: Random;
  /** Kills the node's processes synchronously. Unless a fault requested that, it restarts later. */
  powerOff(node: NodeId, reason: string, isRequested: boolean): void;
}

export class SimServerDisks {
  readonly ability: Required<Disks>;
  copies: Copies = [];
  readonly #options: SimServerDisksOptions;
  readonly #stores: Stores;
  readonly #disks = new Map<NodeId, NodeDisk>();

  constructor(options: SimServerDisksOptions) {
    this.#options = options;
    const { world, spec, random } = options;
    this.#stores = new Stores(world, spec);
    const { replicas, minority } = damageLimit(spec);
    this.ability = {
      spareDisks: random.fork('spares').shuffle(replicas).slice(0, minority),
      checkpoint: async () => {
        const servers = testedServers(spec).flatMap((id) => [
          ...(this.#disks.get(id)?.processes ?? []),
        ]);
        this.#stores.checkpoint((author) => servers.some((server) => server === author));
        for (const { processes } of this.#disks.values())
          for (const process of processes) process.checkpoint();
      },
      withVolumes: () => spec.nodes.filter((id) => this.#disk(id).volumes.length > 0),
      setDisk: async (id, state) => this.#disk(id).setState(state),
      damageDisk: async (id, damage) => this.#damage(id, damage),
      diskStatistics: async (id) => this.#disk(id).statistics(),
      cutPower: async (id, fate) => this.#disk(id).cutPower(fate, `${id} lost power`),
      killAtSync: async (id, fate, skipped) => this.#disk(id).arm(fate, skipped),
    };
  }

  /** Takes the mounts of the whole deployment. Throws a `CapabilityError` if it cannot provide one. */
  declare(mounts: readonly UsedMount[]): void {
    checkSharing(mounts);
    for (const { volume } of mounts) {
      if (mounts.every((one) => one.volume.id !== volume.id || one.isRootOwned))
        this.#stores.rootOwned.add(volume.id);
    }
    this.copies = findCopies(mounts, needsFileSystem(this.#options.spec));
  }

  open(node: NodeId, layout: FileLayout): ProcessFiles {
    try {
      return new SimProcessFiles(this.#disk(node), this.#options.world.scheduler, layout);
    } catch (error) {
      if (!(error instanceof FileFailure)) throw error;
      throw new CapabilityError({
        message: `cannot create the mounts and files of ${node} on the simulated disk: ${error.code}`,
        hint: 'check that none of their paths is both a file and a directory',
      });
    }
  }

  hasUnsynced(node: NodeId): boolean {
    return (this.#disks.get(node)?.volumes ?? []).some(({ tree }) => tree.hasUnsynced());
  }

  isDamaged(node: NodeId): boolean {
    return this.#disk(node).isDamaged;
  }

  mayStoreData(node: NodeId): boolean {
    const { volumes, hasTriedToWrite } = this.#disk(node);
    return volumes.length > 0 || hasTriedToWrite;
  }

  /** Cancels a kill at the next sync. */
  disarm(node: NodeId): void {
    this.#disk(node).arm(null);
  }

  #damage(node: NodeId, damage: DiskDamage): string | null {
    if (damage.lastCopy !== true && !this.ability.spareDisks.includes(node)) return null;
    const files = damage.files ?? this.#options.spec.fileSystem?.files;
    return this.#disk(node).damage(files === undefined ? damage : { ...damage, files });
  }

  #disk(node: NodeId): NodeDisk {
    const { world, spec, random } = this.#options;
    const disk =
      this.#disks.get(node) ??
      new NodeDisk({
        node,
        world,
        stores: this.#stores,
        isHelper: !spec.nodes.includes(node),
        disks: this.#disks,
        random: random.fork(`node:${node}`),
        gate: spec.gate,
        onWarning: spec.onWarning,
        powerOff: (reason, isRequested) => this.#options.powerOff(node, reason, isRequested),
      });
    this.#disks.set(node, disk);
    return disk;
  }
}
