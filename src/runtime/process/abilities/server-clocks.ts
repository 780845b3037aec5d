// Skews the wall clocks of local servers, through the agent in each sandbox.

import { hostWallMs } from '../../../base/clock.ts';
import type { NodeId } from '../../../node/types.ts';
import type { Clocks } from '../../abilities/clocks.ts';
import type { CommandNode } from '../command-node.ts';

export function createServerClocks(nodeOf: (id: NodeId) => CommandNode): Clocks {
  return {
    setClock: (id, state) => nodeOf(id).local.agent.setClock({ ...state, sinceMs: hostWallMs() }),
  };
}
