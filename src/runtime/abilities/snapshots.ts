// The ability to save the volumes of a cluster, so that later clusters can skip their first start.

import type { NodeId } from '../../node/types.ts';

export interface VolumeSnapshot {
  /** The runtime's name for the place that holds the files. */
  readonly name: string;
  /** The saved volumes, by the part of their names that is the same in every run. */
  readonly volumes: readonly string[];
  /** Their effects are in the volumes, so they do not run again. */
  readonly completedJobs: readonly NodeId[];
  /** May be called more than once. Rejects with a `HarnessError` if something is left. */
  remove(): Promise<void>;
}

export interface Snapshots {
  /**
   * Stops all services and saves their volumes; the cluster can then only be stopped. Returns null
   * if the volumes cannot replace a first start.
   */
  take(): Promise<VolumeSnapshot | null>;
}
