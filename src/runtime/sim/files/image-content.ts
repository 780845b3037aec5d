// Finds the files with which Docker would fill a new volume: those of the image at its path.

import type { Mount } from '../../deployment/volumes.ts';
import type { ServerProcess } from '../../implementation.ts';
import type { NodeCommand } from '../nodejs/types.ts';
import { isWithin } from './calls.ts';
import { contentAt } from './paths.ts';
import type { PathPair } from './types.ts';

export function imageContent(
  { sources }: ServerProcess,
  { container, file }: NodeCommand,
  mounts: readonly Mount[],
  path: string,
): readonly PathPair[] {
  const content = contentAt(container?.directories ?? [], path);
  // The project's packages stand in for those that the image installs.
  if (path.endsWith('/node_modules') || content.some(({ local }) => isWithin(file, local)))
    return content;
  if (sources.some(({ kind }) => kind === 'build')) return content;
  const isBound = mounts.some(({ volume }) => 'source' in volume && isWithin(file, volume.source));
  return isBound ? [] : content;
}
