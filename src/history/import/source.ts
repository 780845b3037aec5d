// Where a history comes from: a file, standard input or any stream of bytes, plain or compressed
// with gzip or zstd. Compression is told by the first bytes, never by the name.

import { createReadStream } from 'node:fs';
import { InputError, messageOf } from '../../base/errors.ts';
import { isLogFolder, logChunks } from './cobra.ts';
import { compressionOf, decompressed, MAGIC_BYTES } from './decompress.ts';
import type { HistorySource } from './history-source.ts';

/** A source that has been opened and whose beginning has been read. */
export interface OpenSource {
  readonly name: string;
  readonly isCompressed: boolean;
  /** The beginning, uncompressed: all of it, or at least `HEAD_BYTES`. */
  readonly head: Buffer;
  /** Everything, uncompressed, from the start. Can be read once. */
  readonly chunks: AsyncIterable<Buffer>;
}

/** Enough to recognise a format by. */
const HEAD_BYTES = 1 << 16;
/** Larger chunks survive V8's young generation, and then pile up until a full collection. */
const CHUNK_BYTES = 1 << 18;
const MARK = Buffer.from('\ufeff');

/**
 * Opens `source`. Throws `InputError` when it cannot be read, or is damaged though it starts like
 * compressed data.
 */
export async function openSource(source: HistorySource): Promise<OpenSource> {
  const name = typeof source === 'string' ? source : source.name;
  const raw = typeof source === 'string' ? chunksAt(source) : source.chunks;
  const start = await peek(buffers(raw, name), MAGIC_BYTES);
  const compression = compressionOf(start.head);
  const plain = compression === null ? start.all : decompressed(start.all, compression, name);
  const { head, all } = await peek(withoutMark(plain), HEAD_BYTES);
  return { name, isCompressed: compression !== null, head, chunks: all };
}

/** Editors of one kind begin a text with a byte-order mark, which is no part of it. */
async function* withoutMark(chunks: AsyncGenerator<Buffer>): AsyncGenerator<Buffer> {
  const { head, all } = await peek(chunks, MARK.length);
  if (!head.subarray(0, MARK.length).equals(MARK)) {
    yield* all;
    return;
  }
  yield head.subarray(MARK.length);
  // The first of `all` is `head` again.
  await all.next();
  yield* all;
}

/** The bytes of a file, or of the logs in a folder. */
export function chunksAt(path: string): AsyncIterable<Uint8Array> {
  if (isLogFolder(path)) return logChunks(path);
  return createReadStream(path, { highWaterMark: CHUNK_BYTES });
}

async function* buffers(chunks: AsyncIterable<Uint8Array>, name: string): AsyncGenerator<Buffer> {
  try {
    for await (const chunk of chunks) {
      yield Buffer.from(chunk.buffer, chunk.byteOffset, chunk.byteLength);
    }
  } catch (cause) {
    throw new InputError({ message: `${name} cannot be read: ${messageOf(cause)}`, cause });
  }
}

/** Reads at least `size` bytes if there are as many, and gives them back as part of everything. */
async function peek(
  chunks: AsyncGenerator<Buffer>,
  size: number,
): Promise<{ readonly head: Buffer; readonly all: AsyncGenerator<Buffer> }> {
  const first: Buffer[] = [];
  let length = 0;
  while (length < size) {
    const next = await chunks.next();
    if (next.done === true) break;
    first.push(next.value);
    length += next.value.length;
  }
  const head = first.length === 1 ? (first[0] as Buffer) : Buffer.concat(first);
  return { head, all: resumed(head, chunks) };
}

async function* resumed(head: Buffer, rest: AsyncGenerator<Buffer>): AsyncGenerator<Buffer> {
  if (head.length > 0) yield head;
  yield* rest;
}
