// Storage faults for simulated servers. The crash model is that of real servers (runtime/disk).

import type { Random } from '../../../base/random.ts';
import type { NodeId } from '../../../node/types.ts';
import type { DiskDamage, Disks } from '../../abilities/disks.ts';
import { damageLimit } from '../../disk/damage-limit.ts';
import type { ClusterSpec } from '../../types.ts';
import type { World } from '../world.ts';
import { NodeDisk } from './node-disk.ts';
import { SimProcessFiles } from './process-files.ts';
import type { FileLayout, ProcessFiles } from './types.ts';

export interface SimServerDisksOptions {
  readonly world: World;
  readonly spec: ClusterSpec;
  readonly random: Random;
  /** Kills the node's processes synchronously. Unless a fault requested that, it restarts later. */
  powerOff(node: NodeId, reason: string, isRequested: boolean): void;
}

export class SimServerDisks {
  readonly ability: Required<Disks>;
  readonly #options: SimServerDisksOptions;
  readonly #disks = new Map<NodeId, NodeDisk>();

  constructor(options: SimServerDisksOptions) {
    this.#options = options;
    const { spec, random } = options;
    const { replicas, minority } = damageLimit(spec);
    this.ability = {
      spareDisks: random.fork('spares').shuffle(replicas).slice(0, minority),
      checkpoint: async () => {
        const savesOlder = spec.needs?.includes('restore-files') === true;
        for (const id of new Set([...spec.nodes, ...this.#disks.keys()]))
          this.#disk(id).checkpoint(savesOlder);
      },
      withVolumes: () => spec.nodes.filter((id) => this.#disk(id).volumes.length > 0),
      setDisk: async (id, state) => this.#disk(id).setState(state),
      damageDisk: async (id, damage) => this.#damage(id, damage),
      diskStatistics: async (id) => this.#disk(id).statistics(),
      cutPower: async (id, fate) => this.#disk(id).cutPower(fate, `${id} lost power`),
      killAtSync: async (id, fate) => {
        this.#disk(id).armed = fate;
      },
    };
  }

  /** The processes of one node share the volumes that have the same path. */
  open(node: NodeId, layout: FileLayout): ProcessFiles {
    return new SimProcessFiles(this.#disk(node), this.#options.world.scheduler, layout);
  }

  hasUnsynced(node: NodeId): boolean {
    return (this.#disks.get(node)?.volumes ?? []).some(({ tree }) => tree.hasUnsynced());
  }

  isDamaged(node: NodeId): boolean {
    return this.#disk(node).isDamaged;
  }

  /** Cancels a kill at the next sync. */
  disarm(node: NodeId): void {
    this.#disk(node).armed = null;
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
        model: spec.fileSystem?.model ?? 'ext4',
        random: random.fork(`node:${node}`),
        gate: spec.gate,
        powerOff: (reason, isRequested) => this.#options.powerOff(node, reason, isRequested),
      });
    this.#disks.set(node, disk);
    return disk;
  }
}
