// Treats the volumes of one node as one disk.

import { assert } from '../../../base/errors.ts';
import type { Random } from '../../../base/random.ts';
import { count, sanitize } from '../../../base/text.ts';
import type { DiskDamage, FailedSyncs } from '../../abilities/disks.ts';
import { type IoCounts, noIo, type VolumeLoss } from '../api.ts';
import { damageFile } from './damage.ts';
import type { FaultyVolume } from './faulty-volume.ts';
import type { File } from './inodes.ts';
import type { TreeLoss } from './power-loss.ts';

export const LISTED_FILES_MAX = 10;
const NAMED_FILES_MAX = 5;

/** `nowMs` is the medium's monotonic time of the power loss. */
export function sumLosses(
  losses: readonly (TreeLoss & { readonly volume: FaultyVolume })[],
  nowMs: number,
): VolumeLoss {
  const files = losses.flatMap(({ volume, files: lost }) =>
    lost.map(({ file, path, bytes }) => ({
      path: volume.shown({ path }),
      bytes,
      syncedAgoMs: file.syncedAtMs === null ? null : nowMs - file.syncedAtMs,
      ...(volume.firstStart.leftUnsynced(file, bytes) && { isFromFirstStart: true as const }),
    })),
  );
  const operations = losses.flatMap(({ volume, operations: lost }) =>
    lost.map((label) => `${label.type} of ${volume.shown(label)}`),
  );
  const installed = losses.flatMap(({ volume }) =>
    volume.firstStart.takeAssumed().map((inode) => volume.shown(inode)),
  );
  files.sort((a, b) => b.bytes - a.bytes);
  // A small file, such as a node's id, is the likeliest reason for a failed start.
  const neverSynced = files
    .slice(LISTED_FILES_MAX)
    .filter(({ syncedAgoMs }) => syncedAgoMs === null);
  return {
    ...(installed.length > 0 && { assumed: [describeInstalled(installed)] }),
    unsyncedBytes: losses.reduce((sum, loss) => sum + loss.unsyncedBytes, 0),
    lostOperations: operations.length,
    operations: operations.slice(0, LISTED_FILES_MAX),
    lostBytes: files.reduce((sum, file) => sum + file.bytes, 0),
    fileCount: files.length,
    files: [...files.slice(0, LISTED_FILES_MAX), ...neverSynced.slice(-LISTED_FILES_MAX)],
  };
}

function describeInstalled(paths: readonly string[]): string {
  const listed = sanitize(paths.slice(0, NAMED_FILES_MAX).join(', '));
  const more = paths.length > NAMED_FILES_MAX ? ' and other files' : '';
  return `the first start did not sync ${listed}${more}, which Ordeal treated as synced`;
}

/** Returns null if no file was suitable. */
export function damageOneFile<V extends FaultyVolume>(
  volumes: readonly V[],
  { type, files }: DiskDamage,
  random: Random,
): { volume: V; file: File; description: string } | null {
  assert(type !== 'wipe', 'a wipe applies to whole volumes');
  const candidates = volumes.flatMap((volume) =>
    volume.tree
      .files()
      .filter(({ links, isActive }) => links > 0 && (isActive || files !== undefined))
      .filter(volume.matcher(files))
      .map((file) => ({ volume, file })),
  );
  for (const { volume, file } of random.shuffle(candidates)) {
    const damage = damageFile(volume.tree, file, type, random);
    if (damage === null) continue;
    return { volume, file, description: `${damage} of ${volume.shown(file)}` };
  }
  return null;
}

/** Describes the loss. Returns null, and changes nothing, if no program has stored any data. */
export function wipeVolumes(volumes: readonly FaultyVolume[]): string | null {
  const files = volumes
    .flatMap((volume) =>
      volume.writtenFiles().map((file) => ({ path: volume.shown(file), size: file.content.size })),
    )
    .sort((a, b) => b.size - a.size);
  if (files[0] === undefined) return null;
  for (const volume of volumes) volume.wipe();
  const bytes = files.reduce((sum, { size }) => sum + size, 0);
  const others = files.length > 1 ? ` and ${count(files.length - 1, 'other file')}` : '';
  return `its data (${count(bytes, 'byte')} in ${files[0].path}${others})`;
}

/** See `FileStatistics.failedSyncs`. */
export function listFailedSyncs(volumes: readonly FaultyVolume[]): FailedSyncs[] {
  return volumes.flatMap(({ failedSyncs }) =>
    [...failedSyncs].map(([path, count]) => ({ path, count })),
  );
}

export function sumCounts(volumes: readonly FaultyVolume[]): IoCounts {
  const total = noIo();
  for (const { counts } of volumes) {
    for (const name of Object.keys(total) as (keyof IoCounts)[]) total[name] += counts[name];
  }
  return total;
}
