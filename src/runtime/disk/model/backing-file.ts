// Where a volume keeps its bytes and reads the time: on this machine, or in a simulation.

import type { Range } from './ranges.ts';

export interface Medium {
  /** Returns an empty file. `name` is unique within the volume. */
  createFile(name: string): BackingFile;
  /** For the timestamps of files. */
  wallNs(): bigint;
  monotonicMs(): number;
}

const CHUNK_BYTES = 256 * 1024;

const chunk = Buffer.alloc(CHUNK_BYTES);
const zeros = Buffer.alloc(CHUNK_BYTES);

/** A sparse array of bytes. */
export abstract class BackingFile {
  abstract get size(): number;
  /** Fills `buffer`, with zeros past the end of the file. */
  abstract read(buffer: Buffer, offset: number): void;
  abstract write(data: Buffer, offset: number): void;
  abstract resize(size: number): void;
  abstract remove(): void;

  /** Copies a range to the same offsets of this file. */
  copyFrom(source: BackingFile, [start, end]: Range): void {
    for (let offset = start; offset < end; offset += CHUNK_BYTES) {
      const part = chunk.subarray(0, Math.min(CHUNK_BYTES, end - offset));
      source.read(part, offset);
      this.write(part, offset);
    }
  }

  replaceWith(source: BackingFile): void {
    this.resize(0);
    this.copyFrom(source, [0, source.usedBytes()]);
    this.resize(source.size);
  }

  equals(other: BackingFile): boolean {
    if (other.size !== this.size) return false;
    const otherChunk = Buffer.alloc(CHUNK_BYTES);
    for (let offset = 0; offset < this.size; offset += CHUNK_BYTES) {
      this.read(chunk, offset);
      other.read(otherChunk, offset);
      if (!chunk.equals(otherChunk)) return false;
    }
    return true;
  }

  /** The size without trailing zeros, such as the preallocated part of a log. */
  usedBytes(): number {
    for (let end = this.size; end > 0; end -= CHUNK_BYTES) {
      const start = Math.max(0, end - CHUNK_BYTES);
      const part = chunk.subarray(0, end - start);
      this.read(part, start);
      if (part.equals(zeros.subarray(0, part.length))) continue;
      return start + part.findLastIndex((byte) => byte !== 0) + 1;
    }
    return 0;
  }
}
