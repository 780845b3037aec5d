// Reads parts of a file that may not fit in memory. Every function throws `InputError`.

import { closeSync, openSync, readSync } from 'node:fs';
import { LIMITS, overLimit } from '../base/input/limits.ts';
import { reading } from '../base/input/read-file.ts';

const NEWLINE = 0x0a;
const CHUNK_BYTES = 256 * 1024;

export interface FileLine {
  /** Without the newline. Valid only until the next line is read. */
  readonly bytes: Buffer;
  /** The offset of the first byte after the line. */
  readonly end: number;
  /** True for a last line that has no newline. */
  readonly isUnfinished: boolean;
}

/** Reads from the byte `from` on. If that is 0, the file may be a pipe. */
export function* fileLines(path: string, from = 0, chunkBytes = CHUNK_BYTES): Generator<FileLine> {
  const file = reading(path, () => openSync(path, 'r'));
  try {
    let buffer = Buffer.allocUnsafe(chunkBytes);
    let kept = 0;
    let offset = from;
    for (;;) {
      if (kept >= LIMITS.line.max) throw overLimit(path, LIMITS.line);
      if (kept === buffer.length) buffer = Buffer.concat([buffer], 2 * kept);
      const next = from === 0 ? null : offset + kept;
      const read = reading(path, () => readSync(file, buffer, kept, buffer.length - kept, next));
      const chunk = buffer.subarray(0, kept + read);
      if (read === 0) {
        if (kept > 0) yield { bytes: chunk, end: offset + kept, isUnfinished: true };
        return;
      }
      let start = 0;
      for (let at = chunk.indexOf(NEWLINE, kept); at >= 0; at = chunk.indexOf(NEWLINE, start)) {
        yield { bytes: chunk.subarray(start, at), end: offset + at + 1, isUnfinished: false };
        start = at + 1;
      }
      kept = chunk.copy(buffer, 0, start);
      offset += start;
    }
  } finally {
    closeSync(file);
  }
}

/** Returns the text between two byte offsets. It is shorter if the file ends earlier. */
export type ReadRange = (from: number, to: number) => string;

const openFiles = new FinalizationRegistry<number>(closeSync);

/** The file stays open while the function is in use, so it is readable even if it is removed. */
export function openRanges(path: string): ReadRange {
  const file = reading(path, () => openSync(path, 'r'));
  // Reused, because Node.js frees large buffers late.
  let buffer = Buffer.alloc(0);
  const read: ReadRange = (from, to) => {
    if (buffer.length < to - from) buffer = Buffer.allocUnsafe(2 * (to - from));
    return buffer.toString(
      'utf8',
      0,
      reading(path, () => readSync(file, buffer, 0, to - from, from)),
    );
  };
  openFiles.register(read, file);
  return read;
}
