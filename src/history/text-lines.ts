// Reads the lines of a large file in either direction, from any position.

import { requireRegularFile } from '../base/input/read-file.ts';
import { fileLines } from './file-bytes.ts';

/** Small, because a bisection reads only one line at each position. */
const CHUNK_BYTES = 1 << 14;

export interface TextLine {
  /** Without the newline. */
  readonly text: string;
  /** The position of its first byte. */
  readonly offset: number;
}

/** The non-empty lines that start at or after `position`. Throws `InputError`. */
export function* linesFrom(path: string, position = 0): Generator<TextLine, void> {
  requireRegularFile(path);
  // The previous byte shows whether a line starts exactly at `position`.
  let offset = Math.max(0, position - 1);
  for (const { bytes, end } of fileLines(path, offset, CHUNK_BYTES)) {
    if (bytes.length > 0 && offset >= position) yield { text: bytes.toString(), offset };
    offset = end;
  }
}

/**
 * All lines, also empty ones, with the offset of the next. A last line without a newline is left
 * out, because its writer was killed or is still writing. Throws `InputError`.
 */
export function* completeLines(
  path: string,
): Generator<{ readonly text: string; readonly end: number }, void> {
  requireRegularFile(path);
  for (const { bytes, end, isUnfinished } of fileLines(path)) {
    if (!isUnfinished) yield { text: bytes.toString(), end };
  }
}

/** The lines that start before `position`, last first. */
export function* linesBefore(path: string, position: number): Generator<TextLine, void> {
  for (let end = position, step = CHUNK_BYTES; end > 0;) {
    const start = Math.max(0, end - step);
    const lines: TextLine[] = [];
    for (const line of linesFrom(path, start)) {
      if (line.offset >= end) break;
      lines.push(line);
    }
    if (lines.length === 0) step *= 2;
    yield* lines.reverse();
    end = start;
  }
}
