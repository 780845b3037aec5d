// Reads the writable volumes of a node's stopped containers, and detects data in running ones.

import { existsSync } from 'node:fs';
import { join, posix } from 'node:path';
import { pipeline } from 'node:stream/promises';
import type Docker from 'dockerode';
import { extract } from 'tar-stream';
import { NEVER_DATA } from '../../disk/outside-files.ts';
import type { ServerMount } from '../../implementation.ts';
import { ASSERTION_DIRECTORY } from '../../observation/assertion-output.ts';
import type { DataFile } from '../../observation/data-files.ts';
import { call } from '../engine/engine.ts';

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

/** Whether it has a writable mount, or has changed a path other than the `provided` files. */
export async function containerMayStoreData(
  container: Docker.Container,
  provided: readonly string[],
): Promise<boolean> {
  const { Mounts: mounts } = await call('listing volumes', container.inspect());
  if (mounts.some(({ Destination, RW }) => RW && Destination !== ASSERTION_DIRECTORY)) return true;
  const changes: { Path: string }[] | null = await call('listing files', container.changes());
  const paths = (changes ?? []).map(({ Path }) => Path);
  // The engine also lists its mount points, and the directories above each change.
  const others = new Set([
    ...provided,
    ...mounts.map(({ Destination }) => Destination),
    ...paths.map((path) => posix.dirname(path)),
  ]);
  return paths.some(
    (path) => !others.has(path) && !NEVER_DATA.test(path) && !path.endsWith('/sbin/docker-init'),
  );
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
