// Keeps bounded copies of the bodies that pass through the proxy.

import { isUtf8 } from 'node:buffer';
import type { IncomingMessage } from 'node:http';
import { brotliDecompressSync, unzipSync, zstdDecompressSync } from 'node:zlib';

export const BODY_BYTES_MAX = 2 ** 20;
/** Browser tests load these again for every page, and no request takes a value from them. */
const ASSET = /^(image|font|audio|video)\/|css|javascript|wasm/i;

/** The returned function gives the bytes so far, or null if they are too many. */
export function copyBody(message: IncomingMessage): () => Buffer | null {
  const chunks: Buffer[] = [];
  let size = 0;
  message.on('data', (chunk: Buffer) => {
    size += chunk.length;
    if (size <= BODY_BYTES_MAX) chunks.push(chunk);
    else chunks.length = 0;
  });
  return () => (size <= BODY_BYTES_MAX ? Buffer.concat(chunks) : null);
}

/** The returned function gives the decompressed text, or '' if there is none to keep. */
export function copyText(message: IncomingMessage): () => string {
  if (ASSET.test(message.headers['content-type'] ?? '')) return () => '';
  const body = copyBody(message);
  return () => {
    const bytes = decompress(body(), message.headers['content-encoding']);
    return bytes !== null && isUtf8(bytes) ? bytes.toString() : '';
  };
}

function decompress(bytes: Buffer | null, encoding = 'identity'): Buffer | null {
  if (bytes === null || encoding === 'identity') return bytes;
  try {
    const limit = { maxOutputLength: BODY_BYTES_MAX };
    if (encoding === 'zstd') return zstdDecompressSync(bytes, limit);
    return encoding === 'br' ? brotliDecompressSync(bytes, limit) : unzipSync(bytes, limit);
  } catch {
    // The body is cut off, too large, or in another encoding.
    return null;
  }
}
