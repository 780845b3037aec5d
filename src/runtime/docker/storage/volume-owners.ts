// Gives a node's volumes to the user that its server runs as. A new volume belongs to root.

import type Docker from 'dockerode';
import { ownerInContainer, readContainerFile } from '../containers/container-file.ts';
import type { TarEntry } from '../engine/tar.ts';
import { identityOf, isNumericUser } from '../images/image-user.ts';
import type { ServerContainer } from '../nodes/server-specs.ts';

interface Owner {
  readonly process: string;
  readonly uid: number;
  readonly isNumeric: boolean;
}

export class VolumeOwners {
  /** By path. An owner is set only once, because that also resets the mode that a server chose. */
  readonly #owners = new Map<string, Owner>();

  /** The entries to copy into a new container. */
  async entriesFor(
    { process, image, folders }: ServerContainer,
    container: Docker.Container,
  ): Promise<readonly TarEntry[]> {
    const user = process.user ?? image.user;
    // The engine writes to no read-only container. Its volumes keep the image's owners.
    if (user === '' || process.container?.isReadOnly === true) return [];
    const isNumeric = isNumericUser(user);
    // An image prepares its own volumes for the users that it defines.
    const wanted = folders.filter((folder) => isNumeric || !image.volumes.includes(folder));
    if (wanted.length === 0) return [];
    const { uid } = await identityOf(user, (path) => readContainerFile(container, path));
    if (uid === 0) return [];
    const owner: Owner = { process: process.name, uid, isNumeric };
    const entries: TarEntry[] = [];
    for (const folder of wanted) {
      if (!(await this.#mayTake(owner, folder, container))) continue;
      this.#owners.set(folder, owner);
      entries.push({ kind: 'directory', path: folder.slice(1), mode: 0o755, owner: uid });
    }
    return entries;
  }

  /** A numeric user has precedence over a named one, and then the first process over later ones. */
  async #mayTake(next: Owner, folder: string, container: Docker.Container): Promise<boolean> {
    const last = this.#owners.get(folder);
    // The image may have prepared the directory without declaring it as a volume.
    if (last === undefined)
      return next.isNumeric || (await ownerInContainer(container, folder)) === 0;
    if (last.uid === next.uid) return false;
    return last.process === next.process || (next.isNumeric && !last.isNumeric);
  }
}
