// Reads a whole file, up to a limit. Every function throws an `InputError` that names the file.

import { closeSync, openSync, readFileSync, readSync, type Stats, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { InputError, messageOf } from '../errors.ts';
import { createMeter, LIMITS, type Limit, overLimit, RefusedInputError } from './limits.ts';

const CHUNK_BYTES = 64 * 1024;
/** A pipe gives its content once, but some files are read by several parts of Ordeal. */
const pipeContents = new Map<string, Buffer>();

export function readBytes(path: string, limit: Limit): Buffer {
  return reading(path, () => {
    const stats = checkFile(path, limit);
    // The files in /proc have no size.
    if (stats.isFile() && stats.size > 0) return readFileSync(path);
    if (stats.isFIFO() && limit.isReread) return readPipeOnce(path, stats, limit);
    const isDevice = stats.isCharacterDevice() || stats.isBlockDevice();
    return readToEnd(path, isDevice && LIMITS.device.max < limit.max ? LIMITS.device : limit);
  });
}

export function readText(path: string, limit: Limit): string {
  return decodeText(readBytes(path, limit), path, limit);
}

export function decodeText(bytes: Buffer, name: string, limit: Limit): string {
  if (bytes.length > limit.max) throw overLimit(name, limit);
  try {
    return bytes.toString();
  } catch {
    // V8's longest string is a few bytes short of 512 MiB.
    throw overLimit(name, limit);
  }
}

/** Refuses a file by its type and size, without opening it. */
export function checkFile(path: string, limit: Limit): Stats {
  const stats = reading(path, () => statSync(path));
  if (stats.isDirectory() || (stats.isFIFO() && !limit.allowsPipe)) throw notRegular(path, stats);
  if (stats.size > limit.max) throw overLimit(path, limit);
  return stats;
}

/** For a file of any size that is read in parts. A pipe or a device might never end. */
export function requireRegularFile(path: string): void {
  const stats = reading(path, () => statSync(path));
  if (!stats.isFile()) throw notRegular(path, stats);
}

/** The first bytes of a regular file; fewer than `length` if the file is shorter. */
export function readHead(path: string, length: number): Buffer {
  requireRegularFile(path);
  const head = Buffer.alloc(length);
  return reading(path, () => withFile(path, (file) => head.subarray(0, readSync(file, head))));
}

export async function readStream(
  chunks: AsyncIterable<Buffer>,
  name: string,
  limit: Limit,
): Promise<Buffer> {
  const meter = createMeter(limit);
  const all: Buffer[] = [];
  for await (const chunk of chunks) {
    meter(chunk.length, name);
    // The source may reuse its buffer.
    all.push(Buffer.from(chunk));
  }
  return Buffer.concat(all);
}

/** Turns any other error of `read` into an `InputError` that names the file. */
export function reading<Result>(path: string, read: () => Result): Result {
  try {
    return read();
  } catch (cause) {
    if (cause instanceof InputError) throw cause;
    throw new InputError({ message: `${path} cannot be read: ${messageOf(cause)}`, cause });
  }
}

function readPipeOnce(path: string, stats: Stats, limit: Limit): Buffer {
  const key = `${stats.ino} ${resolve(path)}`;
  const content = pipeContents.get(key) ?? readToEnd(path, limit);
  pipeContents.set(key, content);
  return content;
}

function readToEnd(path: string, limit: Limit): Buffer {
  const meter = createMeter(limit);
  const chunk = Buffer.allocUnsafe(CHUNK_BYTES);
  const all: Buffer[] = [];
  withFile(path, (file) => {
    for (let length = readSync(file, chunk); length > 0; length = readSync(file, chunk)) {
      meter(length, path);
      all.push(Buffer.from(chunk.subarray(0, length)));
    }
  });
  return Buffer.concat(all);
}

function withFile<Result>(path: string, use: (file: number) => Result): Result {
  const file = openSync(path, 'r');
  try {
    return use(file);
  } finally {
    closeSync(file);
  }
}

function notRegular(path: string, stats: Stats): InputError {
  const start = `${path} cannot be read: expected a file, found`;
  const hint = 'use a regular file';
  // A directory has no content that a caller could lose by ignoring it.
  if (stats.isDirectory()) return new InputError({ message: `${start} a directory`, hint });
  const message = `${start} ${stats.isFIFO() ? 'a pipe' : 'a device'}`;
  return new RefusedInputError({ message, hint });
}
