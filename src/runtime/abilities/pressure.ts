// The ability to limit the CPU and the memory of real nodes through their control groups.

import type { NodeId } from '../../node/types.ts';

export interface Pressure {
  /** Limits a running node to a percentage of one core; null lifts the limit. */
  throttle(node: NodeId, percent: number | null): Promise<void>;
  /** What the limits have done to a node since the cluster started. */
  throttling(node: NodeId): Promise<Throttling>;
  /**
   * Lowers a node's memory limit until the kernel kills it, and then restores the limit. The node is
   * down afterwards: if the kernel does not kill it in time, Ordeal does.
   */
  exhaustMemory(node: NodeId): Promise<void>;
  /** One entry for each `exhaustMemory` that found the node running. */
  exhaustions(node: NodeId): readonly Exhaustion[];
}

export type Throttling = {
  /** Scheduling periods in which the node wanted to run, and those in which it was stopped. */
  readonly periods: number;
  readonly throttledPeriods: number;
  readonly throttledNs: number;
};

export type Exhaustion = {
  /** The memory in use before; null in simulation. */
  readonly usedBytes: number | null;
  /** The lowest limit that the kernel accepted; null if it accepted none. */
  readonly limitBytes: number | null;
  /** Whether the node ended, and its control group reported an out-of-memory kill. */
  readonly isKilled: boolean;
};
