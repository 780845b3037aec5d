// The files that are written into a server's container before it starts.

import type Docker from 'dockerode';
import { readContainerFile } from '../containers/container-file.ts';
import type { TarEntry } from '../engine/tar.ts';
import { identityOf, ROOT } from '../images/image-user.ts';
import type { ServerContainer } from './server-specs.ts';

export async function writtenFiles(
  { process, image }: ServerContainer,
  container: Docker.Container,
): Promise<readonly TarEntry[]> {
  const access = process.container?.fileAccess;
  const user =
    access === undefined
      ? ROOT
      : await identityOf(process.user ?? image.user, (path) => readContainerFile(container, path));
  return Object.entries(process.files).map(([path, content]) => {
    const { uid, gid, mode = 0o644 } = access?.[path] ?? {};
    // As in Compose, a file with any uid or gid goes to the container's user, if it has one.
    const owner = (uid ?? gid) !== undefined && user.uid !== 0 ? user.uid : uid;
    return {
      kind: 'text',
      path: path.slice(1),
      mode,
      content,
      attributes: { uid: owner ?? 0, gid: gid ?? 0 },
    };
  });
}
