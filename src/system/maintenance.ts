// A maintenance command, such as a compaction, which a sweep triggers to reach its file operations.

import type { NodeAccess } from './node-access.ts';

export interface Maintenance {
  readonly name: string;
  /** Resolves when the work is done. It may reject if a fault interrupts it. */
  run(node: NodeAccess, signal: AbortSignal): Promise<void>;
}
