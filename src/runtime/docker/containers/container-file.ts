// Reads one file of a container, whether or not the container runs.

import { buffer } from 'node:stream/consumers';
import type Docker from 'dockerode';
import { statusOf } from '../engine/engine-errors.ts';
import { firstFileOf, firstOwnerOf } from '../engine/tar.ts';

/** Null if there is no such regular file. */
export async function readContainerFile(
  container: Docker.Container,
  path: string,
): Promise<string | null> {
  const bytes = await container.getArchive({ path }).then(buffer, nullIfMissing);
  return bytes === null ? null : ((await firstFileOf(bytes))?.toString('utf8') ?? null);
}

/** The user id that owns a directory, or 0 if it does not exist. */
export async function ownerInContainer(container: Docker.Container, path: string): Promise<number> {
  // The last dot follows a symbolic link to a directory.
  return (await container.getArchive({ path: `${path}/.` }).then(firstOwnerOf, nullIfMissing)) ?? 0;
}

function nullIfMissing(error: unknown): null {
  if (statusOf(error) === 404) return null;
  throw error;
}
