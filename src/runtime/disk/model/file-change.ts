// Describes an imminent change of a volume for `PointGate.file`, in real and simulated runs.

import type { FileOperation, FileOperationName } from '../../abilities/points.ts';
import type { FaultyVolume } from './faulty-volume.ts';
import { File, type Inode } from './inodes.ts';
import { isAtomicAppend } from './power-loss.ts';

/** Its paths are relative to the volume, as in `Inode.path`. */
export interface FileChange {
  readonly name: FileOperationName;
  readonly path: string;
  readonly target?: string;
  /** Absent if it does not exist yet. */
  readonly inode?: Inode | undefined;
}

export function hasData({ inode }: Pick<FileChange, 'inode'>): boolean {
  return inode instanceof File && inode.content.size > 0;
}

/** `all` are the volumes of the node. */
export function describeChange(
  { name, path, target, inode }: FileChange,
  volume: FaultyVolume,
  all: readonly FaultyVolume[],
): Omit<FileOperation, 'node'> {
  return {
    name,
    path: volume.shown({ path }),
    ...(target !== undefined && { target: volume.shown({ path: target }) }),
    hasData: hasData({ inode }),
    isAtomic:
      (name === 'sync' &&
        inode instanceof File &&
        isAtomicAppend(inode.content, volume.tree.model)) ||
      !all.some(({ tree }) => tree.hasUnsyncedData()),
    hasUnsynced: all.some(({ tree }) => tree.hasUnsynced()),
  };
}
