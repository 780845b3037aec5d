// A sparse file in memory.

import { BackingFile } from '../../disk/model/backing-file.ts';
import { PAGE_BYTES } from '../../disk/model/ranges.ts';

/** Data that is read at its first use. */
interface InitialData {
  readonly size: number;
  read(): Buffer;
}

/** The memory that the files of one store occupy. */
export interface Usage {
  bytes: number;
}

export class MemoryFile extends BackingFile {
  /** By the offset of their first byte. */
  readonly #pages = new Map<number, Buffer>();
  readonly #usage: Usage;
  #size: number;
  #initial: InitialData | undefined;

  constructor(initial?: InitialData, usage: Usage = { bytes: 0 }) {
    super();
    this.#usage = usage;
    this.#size = initial?.size ?? 0;
    this.#initial = initial;
  }

  get size(): number {
    return this.#size;
  }

  read(buffer: Buffer, offset: number): void {
    this.#load();
    buffer.fill(0);
    for (let start = pageStart(offset); start < offset + buffer.length; start += PAGE_BYTES) {
      this.#pages
        .get(start)
        ?.copy(buffer, Math.max(0, start - offset), Math.max(0, offset - start));
    }
  }

  write(data: Buffer, offset: number): void {
    this.#load();
    const pagesBefore = this.#pages.size;
    for (let start = pageStart(offset); start < offset + data.length; start += PAGE_BYTES) {
      const page = this.#pages.get(start) ?? Buffer.alloc(PAGE_BYTES);
      this.#pages.set(start, page);
      data.copy(page, Math.max(0, offset - start), Math.max(0, start - offset));
    }
    this.#usage.bytes += (this.#pages.size - pagesBefore) * PAGE_BYTES;
    this.#size = Math.max(this.#size, offset + data.length);
  }

  resize(size: number): void {
    if (size === 0) this.#initial = undefined;
    if (size !== this.#size) this.#load();
    if (size < this.#size) {
      const pagesBefore = this.#pages.size;
      for (const start of this.#pages.keys()) if (start >= size) this.#pages.delete(start);
      this.#usage.bytes -= (pagesBefore - this.#pages.size) * PAGE_BYTES;
      this.#pages.get(pageStart(size))?.fill(0, size % PAGE_BYTES);
    }
    this.#size = size;
  }

  remove(): void {
    this.resize(0);
  }

  #load(): void {
    const data = this.#initial?.read();
    this.#initial = undefined;
    if (data !== undefined) this.write(data.subarray(0, this.#size), 0);
  }
}

function pageStart(offset: number): number {
  return offset - (offset % PAGE_BYTES);
}
