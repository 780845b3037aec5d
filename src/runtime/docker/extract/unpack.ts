// Unpacks the file system of an image. No entry can write or point outside the target directory.

import { createWriteStream, linkSync, lstatSync, mkdirSync, symlinkSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { extract } from 'tar-stream';

export interface Unpacked {
  readonly bytes: number;
  /** The paths of the `.node` files in the image. */
  readonly addOns: readonly string[];
}

interface Selection {
  isWanted(path: string): boolean;
  readonly bytesMax: number;
}

/** Skips devices, owners and set-id bits. `root` must be new. */
export async function unpack(
  archive: NodeJS.ReadableStream,
  root: string,
  { isWanted, bytesMax }: Selection,
): Promise<Unpacked> {
  const entries = extract();
  const links = new Map<string, string>();
  const files = new Set<string>();
  let bytes = 0;
  const write = async (): Promise<void> => {
    for await (const entry of entries) {
      const { name, type, linkname, mode = 0, size = 0 } = entry.header;
      const path = posix.resolve('/', name);
      const local = join(root, path);
      const kind = isWanted(path) ? type : null;
      if (kind !== null)
        mkdirSync(kind === 'directory' ? local : dirname(local), { recursive: true });
      if (kind === 'file') {
        bytes += size;
        if (bytes > bytesMax) throw new Error(`its files exceed ${bytesMax} bytes`);
        await pipeline(entry, createWriteStream(local, { mode: (mode & 0o755) | 0o600 }));
        files.add(path);
        continue;
      }
      if (kind === 'symlink') links.set(path, posix.resolve(posix.dirname(path), linkname ?? ''));
      const original = posix.resolve('/', linkname ?? '');
      if (kind === 'link' && files.has(original)) {
        linkSync(join(root, original), local);
        files.add(path);
      }
      entry.resume();
    }
  };
  await Promise.all([write(), pipeline(archive, entries)]);
  // Symbolic links come last, so nothing is written through one, and their parents are directories.
  for (const [path, target] of links) {
    const local = join(root, path);
    if (lstatSync(local, { throwIfNoEntry: false }) !== undefined) continue;
    symlinkSync(posix.relative(posix.dirname(path), target) || '.', local);
  }
  return { bytes, addOns: [...files].filter((path) => path.endsWith('.node')) };
}
