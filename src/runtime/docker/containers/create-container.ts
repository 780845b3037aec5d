// Creates a container together with its labelled volumes.

import type Docker from 'dockerode';
import { messageOf } from '../../../base/errors.ts';
import type { Engine } from '../engine/engine.ts';

/**
 * Podman ignores the labels in a mount, so there the volumes are created first. Without labels,
 * `ordeal clean` would not find the volumes of a run that crashed.
 */
export async function createContainer(
  { docker, isPodman }: Engine,
  spec: Docker.ContainerCreateOptions,
): Promise<Docker.Container> {
  for (const { Source, VolumeOptions } of isPodman ? (spec.HostConfig?.Mounts ?? []) : []) {
    if (VolumeOptions === undefined) continue;
    await docker.createVolume({ Name: Source, Labels: VolumeOptions.Labels }).catch((error) => {
      // Containers that share a volume are created concurrently.
      if (!messageOf(error).includes('already exists')) throw error;
    });
  }
  return await docker.createContainer(spec);
}
