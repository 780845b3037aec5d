// Injects faults into the disks of simulated nodes.

import type { NodeId } from '../../../node/types.ts';
import type { Disks } from '../../abilities/disks.ts';
import type { NodeOf } from '../sim-node.ts';

export type SimDisks = Required<Omit<Disks, 'checkpoint' | 'withVolumes'>>;

export function createSimDisks(nodeOf: NodeOf, spareDisks: readonly NodeId[]): SimDisks {
  return {
    spareDisks,
    async setDisk(id, state) {
      nodeOf(id).disk.setState(state);
    },
    async damageDisk(id, damage) {
      return nodeOf(id).disk.damage(damage);
    },
    async diskStatistics(id, probe) {
      const node = nodeOf(id);
      if (probe && node.state().status === 'running') node.disk.probe();
      return node.disk.statistics;
    },
    async cutPower(id, unsynced, isSilent) {
      if (isSilent === true) nodeOf(id).resetConnectionsLater(`${id} lost power`);
      nodeOf(id).kill(`${id} lost power`, unsynced);
    },
    async killAtSync(id, unsynced, skipped) {
      nodeOf(id).killAtSync(unsynced, skipped);
    },
  };
}
