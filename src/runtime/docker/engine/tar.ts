// Tar archives, the format in which the Docker engine takes and returns files.

import { createReadStream } from 'node:fs';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { extract, type Header, type Pack, pack } from 'tar-stream';
import { dateAt } from '../../../base/clock.ts';

/** What a copy keeps of its original. */
export interface TarAttributes {
  readonly uid: number;
  readonly gid: number;
  readonly mtime?: Date;
}

/** One entry. Paths are relative, without a leading slash. */
export type TarEntry = TarContent & { readonly attributes?: TarAttributes };

type TarContent =
  | {
      readonly kind: 'directory';
      readonly path: string;
      readonly mode: number;
      /** User and group; root where it is absent. */
      readonly owner?: number;
    }
  | { readonly kind: 'link'; readonly path: string; readonly target: string }
  | {
      readonly kind: 'text';
      readonly path: string;
      readonly mode: number;
      readonly content: string | Buffer;
    }
  | {
      readonly kind: 'file';
      readonly path: string;
      readonly mode: number;
      /** File on this machine. */
      readonly source: string;
      /** Its size in bytes; reading fails where it has changed. */
      readonly size: number;
    };

/** Entries without attributes have this time, so that the same files always give the same bytes. */
const EPOCH = dateAt(0);

/**
 * A tar archive as a stream. Ends with an error where a file cannot be read or is not as long as
 * was said.
 */
export function packTar(entries: readonly TarEntry[]): Readable {
  return Readable.from(chunks(entries), { objectMode: false });
}

/** The first plain file in an archive, as the engine hands one out; null where there is none. */
export async function firstFileOf(archive: Buffer): Promise<Buffer | null> {
  const entries = extract();
  entries.end(archive);
  for await (const entry of entries) {
    if (entry.header.type === 'file') return await buffer(entry);
    entry.resume();
  }
  return null;
}

/** The user id of the first entry. Closes the stream without reading the rest. */
export async function firstOwnerOf(archive: NodeJS.ReadableStream): Promise<number> {
  const entries = extract();
  // The loop reports a failure of either stream.
  pipeline(archive, entries).catch(() => undefined);
  for await (const { header } of entries) return header.uid ?? 0;
  return 0;
}

/** A generator, so that no file is opened before the archive is read. */
async function* chunks(entries: readonly TarEntry[]): AsyncGenerator<unknown> {
  const archive = pack();
  addAll(archive, entries).catch((error: Error) => archive.destroy(error));
  yield* archive;
}

async function addAll(archive: Pack, entries: readonly TarEntry[]): Promise<void> {
  for (const entry of entries) {
    const sink = archive.entry({ ...headerOf(entry), mtime: EPOCH, ...entry.attributes });
    await pipeline(contentOf(entry), sink);
  }
  archive.finalize();
}

function headerOf(entry: TarEntry): Partial<Header> & { name: string } {
  switch (entry.kind) {
    case 'directory': {
      const owner = entry.owner ?? 0;
      return {
        type: 'directory',
        name: `${entry.path}/`,
        mode: entry.mode,
        uid: owner,
        gid: owner,
      };
    }
    case 'link':
      return { type: 'symlink', name: entry.path, mode: 0o777, linkname: entry.target };
    case 'text':
      return { name: entry.path, mode: entry.mode, size: Buffer.byteLength(entry.content) };
    case 'file':
      return { name: entry.path, mode: entry.mode, size: entry.size };
  }
}

async function* contentOf(entry: TarEntry): AsyncGenerator<Buffer> {
  if (entry.kind === 'text') yield Buffer.from(entry.content);
  if (entry.kind !== 'file') return;
  let read = 0;
  for await (const chunk of createReadStream(entry.source, { highWaterMark: 1024 * 1024 })) {
    read += (chunk as Buffer).length;
    yield chunk as Buffer;
  }
  if (read !== entry.size) throw new Error(`${entry.source} changed while it was being read`);
}
