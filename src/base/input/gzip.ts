// Compresses and decompresses data in memory. A decompression bomb is refused before it expands.

import { constants, gunzipSync, gzipSync } from 'node:zlib';
import { formatNumber } from '../text.ts';
import { expandedBytesMax, type Limit, overLimit, RefusedInputError } from './limits.ts';

/** Never compresses so well that `gunzip` would take the result for a bomb. */
export function gzip(bytes: Buffer): Buffer {
  const packed = gzipSync(bytes);
  if (bytes.length <= expandedBytesMax(packed.length)) return packed;
  // Fixed codes take at least 13 bits for 258 bytes.
  return gzipSync(bytes, { strategy: constants.Z_FIXED });
}

/** Expands one gzip member. Throws a `RefusedInputError`, or zlib's error for corrupt data. */
export function gunzip(packed: Buffer, name: string, limit: Limit): Buffer {
  const subject = `data that is compressed to ${formatNumber(packed.length)} bytes`;
  const max = expandedBytesMax(packed.length);
  const effective: Limit = max < limit.max ? { ...limit, subject, max } : limit;
  // The trailer has the size. In truncated data it is arbitrary, which zlib reports more clearly.
  const declared = packed.length < 4 ? 0 : packed.readUInt32LE(packed.length - 4);
  const fits = declared <= effective.max;
  const maxOutputLength = Math.max(fits ? declared : expandedBytesMax(0), constants.Z_MIN_CHUNK);
  try {
    // With a single chunk, zlib does not copy the result.
    return gunzipSync(packed, { maxOutputLength, chunkSize: maxOutputLength + 1 });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_BUFFER_TOO_LARGE') throw error;
    if (!fits) throw overLimit(name, effective);
    throw new RefusedInputError({
      message: `${name}: exceeds the limit of ${formatNumber(declared)} bytes that its gzip trailer declares`,
      hint: limit.remedy,
    });
  }
}
