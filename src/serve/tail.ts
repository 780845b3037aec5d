// The lines of a file that somebody else is writing.

import { closeSync, existsSync, fstatSync, openSync, readSync } from 'node:fs';
import { StringDecoder } from 'node:string_decoder';
import { LIMITS, overLimit } from '../base/input/limits.ts';
import { requireRegularFile } from '../base/input/read-file.ts';
import type { JsonObject } from '../base/json.ts';

/** Bytes read at one time, so that a long history never holds up other requests for long. */
const CHUNK_BYTES = 4 << 20;

/** A file of lines that grows. */
export class Tail {
  readonly #path: string;
  readonly #decoder = new StringDecoder('utf8');
  #position = 0;
  #rest = '';
  #isBehind = false;

  constructor(path: string) {
    this.#path = path;
  }

  /** Whether the last read stopped before the end of the file. */
  get isBehind(): boolean {
    return this.#isBehind;
  }

  read(take: (line: JsonObject) => void): void {
    this.#isBehind = false;
    if (!existsSync(this.#path)) return;
    requireRegularFile(this.#path);
    const file = openSync(this.#path, 'r');
    try {
      const { size } = fstatSync(file);
      const chunk = Buffer.allocUnsafe(Math.max(0, Math.min(size - this.#position, CHUNK_BYTES)));
      const length = readSync(file, chunk, 0, chunk.length, this.#position);
      this.#position += length;
      this.#isBehind = this.#position < size;
      const lines = this.#decoder.write(chunk.subarray(0, length)).split('\n');
      if (this.#rest.length > LIMITS.line.max) throw overLimit(this.#path, LIMITS.line);
      lines[0] = this.#rest + lines[0];
      this.#rest = lines.pop() ?? '';
      for (const line of lines) takeLine(line, take);
    } finally {
      closeSync(file);
    }
  }
}

function takeLine(line: string, take: (line: JsonObject) => void): void {
  try {
    const json: unknown = JSON.parse(line);
    if (json !== null && typeof json === 'object') take(json as JsonObject);
  } catch {
    // Another program's line; what follows it is still worth showing.
    return;
  }
}
