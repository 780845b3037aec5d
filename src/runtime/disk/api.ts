// The requests that the harness sends to the file system's process.

import type { DataLoss, DiskDamage, DiskState, FailedSyncs, LostFile } from '../abilities/disks.ts';
import type { FileDecision, FileOperation } from '../abilities/points.ts';
import type { CrashModel, PowerFate } from '../faults.ts';

/** Each volume occupies one thread of the process. */
export const VOLUMES_MAX = 128;

export interface VolumePlace {
  /** An existing directory. The volume is mounted over it, and takes over its content. */
  readonly path: string;
  /** The directory's path in a container, for messages and patterns; otherwise empty. */
  readonly label: string;
  readonly seed: number;
  /** Whether its initial content is saved, which enables the damage `wipe`. */
  readonly isWipeable?: boolean;
}

/** Volumes, by their `path`. */
export type Paths = readonly string[];

export interface DiskApi {
  /** Volumes that lie within each other must be mounted in one call. */
  mount(places: readonly VolumePlace[], model: CrashModel): Promise<void>;
  /** Also unmounts what an earlier process with the same label has left. */
  unmount(): Promise<void>;
  /** Aborts the connections of an earlier process with the same label that survived SIGKILL. */
  abortHung(): Promise<void>;
  /** Changes during setup are free of faults, and durable. */
  setSetup(paths: Paths, isOn: boolean): Promise<void>;
  /**
   * See `Disks.checkpoint`. `savesOlder` enables the damage `restore`. The servers beside these
   * agents keep their unsynced changes.
   */
  checkpoint(savesOlder: boolean, agentPids?: readonly number[]): Promise<void>;
  setState(paths: Paths, state: DiskState): Promise<void>;
  /** Delays syncs until their callers are killed. `cutPower` must follow. */
  holdSyncs(paths: Paths): Promise<void>;
  /** The next sync starts `holdSyncs` and sends a notice. With `keepsData`, it takes effect first. */
  arm(paths: Paths, node: string, keepsData: boolean, skipped?: number): Promise<void>;
  disarm(paths: Paths): Promise<void>;
  /** Sends a notice before each change that the processes beside this agent make to a volume. */
  watch(path: string, node: string, agentPid: number, ignoresRoutine?: boolean): Promise<void>;
  /** Answers an `OperationNotice`. */
  decide(ticket: number, decision: FileDecision): Promise<void>;
  /** All processes that use these volumes must have ended. */
  cutPower(paths: Paths, fate: PowerFate): Promise<VolumeLoss>;
  /** Describes the damage; null if no file was suitable. */
  damage(paths: Paths, damage: DiskDamage, seed: number): Promise<string | null>;
  counts(paths: Paths): Promise<IoCounts>;
  failedSyncs(paths: Paths): Promise<readonly FailedSyncs[]>;
  /** Data files that the processes beside a node's agent write outside all volumes. */
  outsideFiles(agentPid: number): Promise<readonly string[]>;
  /** Also finds closed files, but only below `root`, to which no other node may write. */
  modifiedFiles(agentPid: number, root: string): Promise<ModifiedFiles>;
}

/** The files outside all volumes that a running node has modified since the checkpoint. */
export interface ModifiedFiles {
  readonly paths: readonly string[];
  /** Whether the node started after the checkpoint. Earlier incarnations are not included. */
  readonly hasRestarted: boolean;
}

export interface DiskRequest {
  readonly id: number;
  readonly method: keyof DiskApi;
  readonly args: readonly unknown[];
}

/** An armed node has begun a sync. */
interface SyncNotice {
  readonly syncing: string;
}

/** A watched node waits for `decide`. */
export interface OperationNotice {
  readonly ticket: number;
  readonly operation: FileOperation;
}

export type DiskNotice = SyncNotice | OperationNotice;

export interface VolumeLoss extends Omit<DataLoss, 'time' | 'files'> {
  /** The assumptions that may have persisted too much. */
  readonly assumed?: readonly string[];
  /** Set if a traced `sync` or `syncfs` has persisted data since the checkpoint. */
  readonly reliedOnSyncAll?: true;
  readonly files: readonly (Omit<LostFile, 'syncedAt'> & { readonly syncedAgoMs: number | null })[];
}

/** See `DiskStatistics` and `FileStatistics`. */
export type IoCounts = Record<
  'syncs' | 'slowed' | 'failed' | 'lied' | 'reads' | 'failedReads' | 'writes' | 'failedWrites',
  number
>;

export function noIo(): IoCounts {
  return {
    syncs: 0,
    slowed: 0,
    failed: 0,
    lied: 0,
    reads: 0,
    failedReads: 0,
    writes: 0,
    failedWrites: 0,
  };
}
