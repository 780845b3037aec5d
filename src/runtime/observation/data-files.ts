// The data directories of a stopped node, as a runtime passes them to `--keep-data`.

import { constants, existsSync } from 'node:fs';
import { open, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { NodeId } from '../../node/types.ts';

export interface DataFile {
  readonly path: string;
  /** Null for a directory. It must be read to its end before the next file is requested. */
  readonly content: AsyncIterable<Uint8Array> | null;
}

/** Never rejects. */
export type SaveData = (node: NodeId, files: AsyncIterable<DataFile>) => Promise<void>;

/** Leaves out special files, and symbolic links, which may point to the host's files. */
export async function* localDataFiles(root: string, below = ''): AsyncIterable<DataFile> {
  if (!existsSync(root)) return;
  for (const entry of await readdir(join(root, below), { withFileTypes: true })) {
    const path = join(below, entry.name);
    if (entry.isFile()) yield { path, content: contentOf(join(root, path)) };
    if (!entry.isDirectory()) continue;
    yield { path, content: null };
    yield* localDataFiles(root, path);
  }
}

async function* contentOf(path: string): AsyncIterable<Buffer> {
  const file = await open(path, constants.O_RDONLY | constants.O_NOFOLLOW);
  yield* file.createReadStream();
}
