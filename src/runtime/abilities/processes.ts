// The ability to stop, start and pause nodes.

import type { NodeId } from '../../node/types.ts';

export interface Processes {
  /** Ends a node at once; what it had not synced is lost. */
  kill(node: NodeId): Promise<void>;
  /**
   * Asks a node to end by itself, as an operator would (`stop`), and kills it where that takes too
   * long. What it had written is kept. Does nothing to a node that is down.
   */
  terminate(node: NodeId): Promise<void>;
  /** Starts a node again, with the storage of its previous life. */
  restart(node: NodeId): Promise<void>;
  pause(node: NodeId): Promise<void>;
  resume(node: NodeId): Promise<void>;
}
