// The ability to inject faults into the disks of nodes, and to measure their effect.

import type { NodeId } from '../../node/types.ts';
import type { UnsyncedFate } from '../faults.ts';

export interface Disks {
  /**
   * Nodes whose synced data may be damaged without the last good copy being lost (`disk-faults`).
   */
  readonly spareDisks: readonly NodeId[];
  /** Sets how a node's disk misbehaves from now on; `{}` is right again (`disk-faults`). */
  setDisk(node: NodeId, state: DiskState): Promise<void>;
  /**
   * Damages synced data of a node. Resolves to a sentence that says what was damaged, or null where
   * nothing was: the node has no data, or too many nodes are damaged already (`disk-faults`).
   */
  damageDisk(node: NodeId, damage: DiskDamage): Promise<string | null>;
  /**
   * What a node's disk has done so far (`disk-faults`). Where `probe` is set and the node runs,
   * some syncs of nothing are tried first, so that what is wrong with an idle disk can be seen too.
   */
  diskStatistics(node: NodeId, probe: boolean): Promise<DiskStatistics>;
  /**
   * Kills a node during its next sync (`kill-at-sync`), and lets what was not synced be kept, lost,
   * or torn at any place. Resolves once that is arranged; `nodeState` tells when it has happened.
   * `restart` calls it off.
   */
  killAtSync?(node: NodeId, unsynced: UnsyncedFate): Promise<void>;
}

/** How a node's disk misbehaves (`disk-faults`). What is absent is right. */
export interface DiskState {
  /** Added to the time of every sync. */
  readonly syncDelayMs?: number;
  /** Of every 100 syncs, how many reject; what they should have kept may be gone. */
  readonly syncFailPercent?: number;
  /** Every sync rejects, because nothing more fits. */
  readonly full?: boolean;
  /** Of every 100 syncs, how many report success and keep nothing. */
  readonly syncLiePercent?: number;
  /** It lies even where the last good copy may be lost; else it spares nodes that may hold one. */
  readonly lastCopy?: boolean;
}

/** What a disk has done so far, since the cluster started. */
export interface DiskStatistics {
  /** Syncs that began, and of those: how many a fault slowed down, that rejected, that lied. */
  readonly syncs: number;
  readonly slowed: number;
  readonly failed: number;
  readonly lied: number;
  /** Changes to files that crashes lost, wholly or in part, because they were not synced. */
  readonly lostChanges: number;
  /** What was damaged: one sentence each. */
  readonly damages: readonly string[];
}

/** Damage to data that was synced; a node sees it when it reads its files in its next life. */
export interface DiskDamage {
  /** One bit of one character of a file, or some of the end of a file. */
  readonly type: 'bit-flip' | 'truncate';
  /** Even where the last good copy may be lost. */
  readonly lastCopy?: boolean;
}
