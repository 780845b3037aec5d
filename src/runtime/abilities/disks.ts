// The ability to inject faults into the disks of nodes, and to measure their effect.

import type { NodeId } from '../../node/types.ts';
import type { CrashModel, PowerFate, UnsyncedFate } from '../faults.ts';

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
   * Kills a node during a sync (`kill-at-sync`), after `skipped` others have begun. Its unsynced data
   * is kept, lost or torn. Resolves once the crash is armed; `nodeState` shows when it has happened.
   * `restart` cancels it.
   */
  killAtSync?(node: NodeId, unsynced: UnsyncedFate, skipped?: number): Promise<void>;
  /**
   * Kills a node, unless it is down already, and discards what it had not synced (`power-loss`).
   * The node stays down until `restart`. With `isSilent`, replies in flight still reach their
   * clients, as they always do over TCP.
   */
  cutPower?(node: NodeId, unsynced: PowerFate, isSilent?: boolean): Promise<void>;
  /**
   * Makes the writes of installers durable, but not those of running servers, and starts counting.
   * Called once, before the first fault.
   */
  checkpoint?(): Promise<void>;
  /** The servers that have a data directory or a writable volume. */
  withVolumes?(): readonly NodeId[];
}

/** How a node's disk misbehaves (`disk-faults`). What is absent is right. */
export interface DiskState {
  /** Added to the time of every sync. */
  readonly syncDelayMs?: number;
  /** That delay is so long that the node may deliberately exit. */
  readonly mayExit?: boolean;
  /** Of every 100 syncs, how many reject; what they should have kept may be gone. */
  readonly syncFailPercent?: number;
  /** Every sync rejects, because nothing more fits. */
  readonly full?: boolean;
  /** Of every 100 syncs, how many report success and keep nothing. */
  readonly syncLiePercent?: number;
  /** It lies even where the last good copy may be lost; else it spares nodes that may hold one. */
  readonly lastCopy?: boolean;
  /** The percentage of reads, or of writes, that fail with EIO (`file-faults`). */
  readonly readFailPercent?: number;
  readonly writeFailPercent?: number;
  /** A failed sync marks its pages clean, so no later sync writes them (`file-faults`). */
  readonly dropsPages?: boolean;
  /** Glob patterns of the affected files (`file-faults`). Default: all files. */
  readonly files?: readonly string[];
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
  /** Present if the node is a server on Ordeal's file system. Such a disk ignores `probe`. */
  readonly files?: FileStatistics;
}

/** What Ordeal's file system has counted for a server since the checkpoint. */
export interface FileStatistics {
  readonly model: CrashModel;
  /** The number of data directories and volumes that the node may write to. */
  readonly volumes: number;
  readonly reads: number;
  readonly failedReads: number;
  /** Writes and other changes, including the failed ones. */
  readonly writes: number;
  /** Those that failed with EIO or ENOSPC. */
  readonly failedWrites: number;
  /** One entry for each power loss and each crash during a sync, oldest first. */
  readonly losses: readonly DataLoss[];
  /** Files that the node was seen writing outside its volumes, where no fault reaches them. */
  readonly outside: readonly string[];
  /** Volumes that a fault skipped, because another service writes to them too. */
  readonly shared: readonly string[];
  /** The files and directories whose syncs a fault has failed. */
  readonly failedSyncs?: readonly FailedSyncs[];
}

export interface FailedSyncs {
  readonly path: string;
  readonly count: number;
}

/** What one power loss discarded. Times are nanoseconds since the start of the run. */
export interface DataLoss {
  readonly time: number;
  readonly unsyncedBytes: number;
  readonly lostBytes: number;
  /** Undone creations, renames, removals, and changes of sizes and extended attributes. */
  readonly lostOperations: number;
  /** The first ten of them, such as `removal of db-journal`. */
  readonly operations?: readonly string[];
  /** Why `sync`, `syncfs` and `sync_file_range` could not be observed; absent if they were. */
  readonly untraced?: string;
  /** What it had queued behind broken links, and was dropped. Absent in the simulator. */
  readonly unsentBytes?: number;
  /** Why that data could not be dropped; absent if it was. */
  readonly unsentKept?: string;
  /**
   * The number of files that lost data. `files` has the ten largest losses, and then the ten
   * smallest of files that were never synced.
   */
  readonly fileCount: number;
  readonly files: readonly LostFile[];
}

export interface LostFile {
  readonly path: string;
  readonly bytes: number;
  /** When the node last synced it; null if it never did. */
  readonly syncedAt: number | null;
  /** Set if the node's first start left it unsynced, and it has lost no more than it had then. */
  readonly isFromFirstStart?: true;
}

/** Damage to data that was synced; a node sees it when it reads its files in its next life. */
export interface DiskDamage {
  /**
   * Flips one bit, cuts off the end of a file, or restores its older state (`restore-files`).
   * `wipe` replaces the whole disk of a node that is down (`wipe-disks`), and ignores `files`.
   */
  readonly type: 'bit-flip' | 'truncate' | 'restore' | 'wipe';
  /** Glob patterns of the candidates (`file-faults`). Default: those of the system's `disks`. */
  readonly files?: readonly string[];
  /** Applies the damage even if the node may hold the last good copy. */
  readonly lastCopy?: boolean;
  /**
   * This `wipe` replaces the disk of a removed member. It is not recorded in `damages`, so it
   * excuses no later crash of the node.
   */
  readonly isReplacement?: true;
}
