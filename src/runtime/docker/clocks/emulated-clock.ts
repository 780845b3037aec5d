// Finds nodes that the engine would emulate. Their programs do not use the kernel's vDSO, so their
// clocks cannot be set. For an image that is not pulled yet, the clock's agent detects the emulator.

import type { Deployment } from '../../deployment/deployment.ts';
import { imageSource } from '../../image-source.ts';
import type { ServerProcess } from '../../implementation.ts';
import type { Capability } from '../../types.ts';
import type { Engine } from '../engine/engine.ts';
import { fitsPlatform, platformOf } from '../engine/platform.ts';
import { findImage } from '../images/find-image.ts';

/** Null if no node is known to be emulated. */
export async function emulatedClock(
  engine: Engine,
  deployment: Deployment,
): Promise<Capability | null> {
  for (const id of deployment.nodes) {
    for (const process of deployment.versionsOf(id).flatMap(({ processes }) => processes)) {
      const platform = platformOf(process) ?? (await imageArchitecture(engine, process));
      if (fitsPlatform(engine.architecture, platform)) continue;
      return {
        available: false,
        reason: `the clock of ${id} cannot be set: its platform is ${platform}, and the engine's is ${engine.architecture}`,
        remedy: `remove the clock nemesis, or use an image for ${engine.architecture} (check platform: and DOCKER_DEFAULT_PLATFORM)`,
      };
    }
  }
  return null;
}

async function imageArchitecture(
  engine: Engine,
  server: ServerProcess,
): Promise<string | undefined> {
  const source = imageSource(server);
  if (source?.kind !== 'image') return undefined;
  // The start of the node reports an invalid name or a lost engine.
  return (await findImage(engine, source.name).catch(() => null))?.Architecture;
}
