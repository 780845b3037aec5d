// Decides whether a task needs a child process. V8 aborts a process whose heap is full, often even
// if a worker thread filled it, and transaction checkers block the event loop. With a child
// process, the command can still report `unknown`, show progress and handle Ctrl-C. Small
// histories are checked without one, which saves its start-up time.

import { statSync } from 'node:fs';
import { heapLimitBytes } from '../../../base/input/heap-limit.ts';
import { readHead } from '../../../base/input/read-file.ts';
import { compressionOf, MAGIC_BYTES } from '../../../history/import/decompress.ts';
import { openSource } from '../../../history/import/source.ts';

/** A history of this size takes about a second to check. */
const SMALL_BYTES_MAX = 2 ** 25;
/** A generous estimate of the memory that a check needs for each byte of its input. */
const MEMORY_PER_BYTE = 64;
/** To decompress a larger file twice takes longer than to start a process. */
const COMPRESSED_BYTES_MAX = 2 ** 20;

export async function needsIsolation(
  paths: readonly string[],
  memoryBytesMax: number,
  heapBytesMax: number = heapLimitBytes(),
): Promise<boolean> {
  // Even on a short history, a search may use all of its budget.
  if (heapBytesMax < memoryBytesMax) return true;
  let bytesLeft = Math.min(SMALL_BYTES_MAX, memoryBytesMax / MEMORY_PER_BYTE);
  for (const path of paths) {
    // The task itself reports a file that cannot be read.
    bytesLeft -= await uncompressedBytes(path, bytesLeft).catch(() => 0);
    if (bytesLeft < 0) return true;
  }
  return false;
}

/** Stops counting after `limit`. Infinity if the size is unknown. */
async function uncompressedBytes(path: string, limit: number): Promise<number> {
  if (path === '-') return Infinity;
  const stats = statSync(path);
  // A pipe can be read only once.
  if (stats.isFIFO()) return Infinity;
  if (stats.isFile() && !isCompressed(path)) return stats.size;
  if (stats.size > COMPRESSED_BYTES_MAX) return Infinity;
  let bytes = 0;
  for await (const chunk of (await openSource(path)).chunks) {
    bytes += chunk.length;
    if (bytes > limit) break;
  }
  return bytes;
}

function isCompressed(path: string): boolean {
  return compressionOf(readHead(path, MAGIC_BYTES)) !== null;
}
