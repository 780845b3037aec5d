// Stops, starts and pauses nodes that each have a sandbox.

import type { NodeId } from '../../../node/types.ts';
import type { Processes } from '../../abilities/processes.ts';
import type { NodeState } from '../../types.ts';

/** What is asked of each node. */
export interface SandboxedNode {
  /** Starts a life, unless there is one. */
  start(): Promise<void>;
  kill(): Promise<void>;
  /** Asks it to end by itself. */
  terminate(): Promise<void>;
  pause(): Promise<void>;
  resume(): Promise<void>;
  state(): Promise<NodeState>;
}

export function createSandboxedProcesses(nodeOf: (id: NodeId) => SandboxedNode): Processes {
  return {
    kill: (id) => nodeOf(id).kill(),
    terminate: (id) => nodeOf(id).terminate(),
    restart: (id) => nodeOf(id).start(),
    pause: (id) => nodeOf(id).pause(),
    resume: (id) => nodeOf(id).resume(),
  };
}
