// Reads the writable volumes of a node's stopped containers.

import { existsSync } from 'node:fs';
import { join, posix } from 'node:path';
import { pipeline } from 'node:stream/promises';
import type Docker from 'dockerode';
import { extract } from 'tar-stream';
import type { ServerMount } from '../implementation.ts';
import { ASSERTION_DIRECTORY } from '../observation/assertion-output.ts';
import type { DataFile } from '../observation/data-files.ts';
import { call } from './engine.ts';

/** Files keep their paths in the container. Skips the mount points in `seen`, and adds its own. */
export async function* containerDataFiles(
  container: Docker.Container,
  seen: Set<string>,
): AsyncIterable<DataFile> {
  const { Mounts: mounts } = await call('listing volumes', container.inspect());
  for (const { Destination: path, RW: isWritable } of mounts) {
    if (!isWritable || path === ASSERTION_DIRECTORY || seen.has(path)) continue;
    seen.add(path);
    yield* filesAt(container, path);
  }
}

/** Leaves out the files that were copied from the project, which may include `.env` and keys. */
export async function* withoutProjectFiles(
  files: AsyncIterable<DataFile>,
  mounts: readonly ServerMount[],
): AsyncIterable<DataFile> {
  const innermostFirst = mounts.toSorted((a, b) => b.target.length - a.target.length);
  for await (const file of files) {
    const mount = innermostFirst.find(({ target }) =>
      posix.join(file.path, '/').startsWith(posix.join(target, '/')),
    );
    const source = mount?.copyOf && join(mount.copyOf, posix.relative(mount.target, file.path));
    if (!source || !existsSync(source)) yield file;
    else for await (const _ of file.content ?? []);
  }
}

async function* filesAt(container: Docker.Container, root: string): AsyncIterable<DataFile> {
  const archive = await call(`reading ${root}`, container.getArchive({ path: root }));
  const entries = extract();
  const hardLinks: string[] = [];
  // The loop reports a failure of either stream.
  pipeline(archive, entries).catch(() => undefined);
  for await (const entry of entries) {
    const { name, type } = entry.header;
    const path = posix.join(posix.dirname(root), name);
    if (type === 'file') yield { path, content: entry as AsyncIterable<Buffer> };
    else entry.resume();
    if (type === 'directory') yield { path, content: null };
    if (type === 'link') hardLinks.push(path);
  }
  // In an archive of its own, a hard link is a regular file.
  for (const path of hardLinks) yield* filesAt(container, path);
}
