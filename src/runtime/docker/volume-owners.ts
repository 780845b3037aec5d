// Gives a node's volumes to the user that its server runs as. A new volume belongs to root.

import type Docker from 'dockerode';
import { readContainerFile } from './container-file.ts';
import type { ServerContainer } from './server-specs.ts';
import type { TarEntry } from './tar.ts';

export class VolumeOwners {
  /** By path. An owner is set only once, because that also resets the mode that a server chose. */
  readonly #owners = new Map<string, number>();

  /** The entries to copy into a new container. */
  async entriesFor(
    { process, image, folders }: ServerContainer,
    container: Docker.Container,
  ): Promise<readonly TarEntry[]> {
    const [user = ''] = (process.user ?? image.user).split(':');
    // The engine writes to no read-only container. Its volumes keep the image's owners.
    if (user === '' || process.container?.isReadOnly === true) return [];
    const isNumeric = /^\d+$/.test(user);
    // An image prepares its own volumes for the users that it defines.
    const wanted = folders.filter((folder) => isNumeric || !image.volumes.includes(folder));
    if (wanted.length === 0) return [];
    const owner = isNumeric ? Number(user) : await userId(user, container);
    const changed = wanted.filter((folder) => owner > 0 && this.#owners.get(folder) !== owner);
    for (const folder of changed) this.#owners.set(folder, owner);
    return changed.map((folder) => ({
      kind: 'directory',
      path: folder.slice(1),
      mode: 0o755,
      owner,
    }));
  }
}

/** 0 for an unknown name, which the engine reports when the container starts. */
async function userId(name: string, container: Docker.Container): Promise<number> {
  const lines = (await readContainerFile(container, '/etc/passwd'))?.split('\n');
  return Number(lines?.find((line) => line.startsWith(`${name}:`))?.split(':')[2] ?? 0);
}
