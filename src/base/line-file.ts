// A file that is written line by line. Each line is handed to the kernel at once, so that a `kill
// -9` of the harness loses none; what can be had again by repeating the run may be gathered first,
// which costs a hundredth of the calls.

import { closeSync, fstatSync, ftruncateSync, openSync, writeSync } from 'node:fs';
import { HarnessError, messageOf } from './errors.ts';

/** How much is gathered before it is handed over. UTF-16 units. */
const BLOCK_LENGTH = 64 * 1024;

export interface LineFileOptions {
  /**
   * Hands lines over in blocks of whole lines: a harness that is killed loses up to 64 KiB of them.
   */
  readonly gather?: boolean;
}

export interface LineFile {
  readonly path: string;
  /**
   * Adds one line (given without its newline). Throws a `HarnessError` when the disk refuses it.
   */
  write(line: string): void;
  /** Writes the gathered lines. Returns the size of the file, or null if it takes no more lines. */
  flush(): number | null;
  /**
   * Throws a `HarnessError` when the disk refuses what was gathered; the file is closed then as
   * well.
   */
  close(): void;
}

/** Writes all of it: a disk that is nearly full takes a part at first, and refuses the rest. */
export function writeWhole(file: number, bytes: Uint8Array): void {
  for (let written = 0; written < bytes.length;) written += writeSync(file, bytes, written);
}

/**
 * Opens a file for appending, and makes it where it is absent. Where the disk refuses a line, none
 * of it stays: what was written can be read.
 */
export function openLineFile(path: string, { gather = false }: LineFileOptions = {}): LineFile {
  let file: number | null = openSync(path, 'a');
  let { size } = fstatSync(file);
  let gathered = '';
  const handOver = (): void => {
    const text = gathered;
    gathered = '';
    if (file === null || text === '') return;
    try {
      // Writing a string saves the allocation of a buffer.
      const length = Buffer.byteLength(text);
      const written = writeSync(file, text);
      if (written < length) writeWhole(file, Buffer.from(text).subarray(written));
      size += length;
    } catch (cause) {
      cutBackTo(file, size);
      throw new HarnessError({
        message: `${path} cannot be written: ${messageOf(cause)}`,
        hint: 'free some disk space; the data recorded so far is in the run folder',
        cause,
      });
    }
  };
  return {
    path,
    write(line) {
      if (file === null) return;
      gathered += `${line}\n`;
      if (!gather || gathered.length >= BLOCK_LENGTH) handOver();
    },
    flush() {
      handOver();
      return file === null ? null : size;
    },
    close() {
      try {
        handOver();
      } finally {
        if (file !== null) closeSync(file);
        file = null;
      }
    },
  };
}

/** Takes back what was written of lines that did not all fit. */
function cutBackTo(file: number, size: number): void {
  try {
    ftruncateSync(file, size);
  } catch {
    // A device keeps nothing, and has nothing to cut.
    return;
  }
}
