// Skews the wall clocks of simulated nodes. Their offsets are known exactly.

import type { Clocks } from '../../abilities/clocks.ts';
import type { Scheduler } from '../scheduler.ts';
import type { NodeOf } from '../sim-node.ts';

export function createSimClocks(nodeOf: NodeOf, scheduler: Scheduler): Required<Clocks> {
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
