// Injects faults into the disks of simulated nodes.

import type { NodeId } from '../../../node/types.ts';
import type { Disks } from '../../abilities/disks.ts';
import type { NodeOf } from '../sim-node.ts';

export function createSimDisks(nodeOf: NodeOf, spareDisks: readonly NodeId[]): Required<Disks> {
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
    async killAtSync(id, unsynced) {
      nodeOf(id).killAtSync(unsynced);
    },
  };
}
