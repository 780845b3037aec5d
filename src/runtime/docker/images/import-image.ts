// Turns an archive of files into an image. This is twice as fast as a build, and needs no builder.

import type { Engine } from '../engine/engine.ts';
import { followProgress } from '../engine/engine-progress.ts';

/** `changes` are Dockerfile instructions. Resolves to the id of the image, which has no tag. */
export async function importImage(
  { docker }: Engine,
  archive: NodeJS.ReadableStream,
  changes: readonly string[],
): Promise<string> {
  const status = await followProgress(await docker.importImage(archive, { changes }));
  const [digest] = /[0-9a-f]{64}$/.exec(status) ?? [];
  if (digest === undefined) throw new Error(`expected an image id, got "${status}"`);
  return `sha256:${digest}`;
}
