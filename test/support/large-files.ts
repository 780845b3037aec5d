// Oversized input that takes little time and disk space to make.

import { truncateSync, writeFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';

/** Writes a sparse file of zeros, and returns its path. */
export function sparseFile(path: string, bytes: number): string {
  writeFileSync(path, '');
  truncateSync(path, bytes);
  return path;
}

/** gzip members that expand to `start` and about this many mebibytes of `repeated`. */
export function gzipBomb(start: string, repeated: string, mebibytes: number): Buffer {
  const member = gzipSync(repeated.repeat(2 ** 20 / repeated.length));
  return Buffer.concat([gzipSync(start), ...Array<Buffer>(mebibytes).fill(member)]);
}

export function numbered(count: number, text: (index: number) => string): string {
  return Array.from({ length: count }, (_, index) => text(index)).join('');
}
