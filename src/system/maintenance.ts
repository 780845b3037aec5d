// A maintenance command, such as a compaction, which a sweep triggers to reach its file operations.

import type { NodeId } from '../node/types.ts';
import type { NodeAccess } from './node-access.ts';

export interface Maintenance {
  readonly name: string;
  /** Default: all nodes. */
  readonly nodes?: readonly NodeId[];
  /** Default: all workloads. */
  readonly workloads?: readonly string[];
  /** Resolves when the work is done. It may reject if a fault interrupts it. */
  run(node: NodeAccess, signal: AbortSignal): Promise<void>;
}

export function appliesTo(
  { nodes, workloads }: Maintenance,
  node: NodeId,
  workload: string,
): boolean {
  return (nodes?.includes(node) ?? true) && (workloads?.includes(workload) ?? true);
}
