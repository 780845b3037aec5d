// Pulls an image with the user's registry credentials.

import { messageOf } from '../../../base/errors.ts';
import { sanitize } from '../../../base/text.ts';
import type { Engine } from '../engine/engine.ts';
import { followProgress } from '../engine/engine-progress.ts';
import { RegistryCredentials, registryOf } from './registry-credentials.ts';

/** Rejects with the engine's reason, which holds no credentials. */
export async function pullImage(
  { docker }: Engine,
  name: string,
  platform?: string,
  credentials = new RegistryCredentials(),
): Promise<void> {
  const authconfig = await credentials.of(registryOf(name));
  const options = {
    ...(authconfig === null ? {} : { authconfig }),
    ...(platform === undefined ? {} : { platform }),
  };
  try {
    await followProgress(await docker.pull(name, options));
  } catch (error) {
    // No cause: a registry may quote the credentials that it refuses.
    throw new Error(sanitize(credentials.explain(messageOf(error).trim())));
  }
}
