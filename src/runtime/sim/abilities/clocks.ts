// Skews the wall clocks of simulated nodes. Their offsets are known exactly.

import type { NodeId } from '../../../node/types.ts';
import type { Clocks } from '../../abilities/clocks.ts';
import type { Scheduler } from '../scheduler.ts';
import type { SimNode } from '../sim-node.ts';

export function createSimClocks(
  nodeOf: (id: NodeId) => Pick<SimNode, 'wall' | 'state'>,
  scheduler: Scheduler,
): Required<Omit<Clocks, 'refusal' | 'prepare'>> {
  return {
    async setClock(id, state) {
      nodeOf(id).wall.set(state, scheduler.now);
    },
    async clockOffset(id) {
      const node = nodeOf(id);
      if (node.state().status !== 'running') return null;
      const time = scheduler.now;
      return { time, offsetMs: node.wall.offsetMs(time), uncertaintyMs: 0 };
    },
  };
}
