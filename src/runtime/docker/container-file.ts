// Reads one file of a container, whether or not the container runs.

import { buffer } from 'node:stream/consumers';
import type Docker from 'dockerode';
import { statusOf } from './engine-errors.ts';
import { firstFileOf } from './tar.ts';

/** Null if there is no such regular file. */
export async function readContainerFile(
  container: Docker.Container,
  path: string,
): Promise<string | null> {
  const bytes = await container.getArchive({ path }).then(buffer, (error) => {
    if (statusOf(error) === 404) return null;
    throw error;
  });
  return bytes === null ? null : ((await firstFileOf(bytes))?.toString('utf8') ?? null);
}
