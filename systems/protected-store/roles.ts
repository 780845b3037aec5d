// Who does what where a lock is tested: all nodes but the last give out the lock; the last one is
// the protected store, which knows nothing of the others but the tokens that clients bring.

import type { NodeId } from '../../src/node/types.ts';
import type { MessagingContext } from '../../src/system/system.ts';
import { inOrder } from '../wire/node-order.ts';

/** The nodes that give out the lock, in order. There are at least two nodes. */
export function lockNodesOf(nodes: readonly NodeId[]): readonly NodeId[] {
  return inOrder(nodes).slice(0, -1);
}

/** The protected store. */
export function storeOf(nodes: readonly NodeId[]): NodeId {
  return inOrder(nodes).at(-1) as NodeId;
}

/** The node that a client asks for the lock first: its own, unless that is the store. */
export function lockHomeOf({ home, nodes, process }: MessagingContext): NodeId {
  const lockNodes = lockNodesOf(nodes);
  return lockNodes.includes(home) ? home : (lockNodes[process % lockNodes.length] as NodeId);
}
