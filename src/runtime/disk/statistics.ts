// Converts what volumes have counted into the evidence of storage faults.

import type { DataLoss, DiskStatistics, FileStatistics } from '../abilities/disks.ts';
import type { IoCounts, VolumeLoss } from './api.ts';

/**
 * Text logs and runtime files. Numbered `.log` files and names such as `wal.log` are not among them:
 * they are usually data.
 */
export const NOT_DATA =
  /^\/(dev|proc|sys|run|var\/run|var\/log)\/|\/hsperfdata_|\/(?!(logs?\/)?(wal|journal|commit|redo)\.log$)(logs?\/[^/\d][^/]*\.(log|txt)[.\d-]*|[^/\d]+\.log)$|\.(pid|lock|out|err)$/;

/** The power was cut at `time`, and the loss was measured at `now`. */
export function toDataLoss(
  { assumed, reliedOnSyncAll, ...loss }: VolumeLoss,
  time: number,
  now: number,
): DataLoss {
  const files = loss.files.map(({ syncedAgoMs, ...file }) => ({
    ...file,
    syncedAt: syncedAgoMs === null ? null : Math.round(now - syncedAgoMs * 1e6),
  }));
  return { ...loss, time, files };
}

export function toStatistics(
  { syncs, slowed, failed, lied, ...io }: IoCounts,
  damages: readonly string[],
  files: Omit<FileStatistics, keyof IoCounts>,
): DiskStatistics {
  return {
    ...{ syncs, slowed, failed, lied },
    lostChanges: files.losses.reduce((sum, loss) => sum + loss.fileCount + loss.lostOperations, 0),
    damages: [...damages],
    files: { ...io, ...files },
  };
}
