// The bytes of one file, in two layers: durable data, which survives a power loss, and a cache of
// later writes. Each layer is a backing file.
//
//   durable  AAAAAA
//   cache      BB   CC     a read returns AABBAA.CC, where the dot is a zero byte
//
// A sync copies the cache down. A power loss discards it, or copies only some of it.
// Writeback without a sync only submits data to the device, whose own cache is volatile too.

import type { BackingFile, Medium } from './backing-file.ts';
import { type Range, Ranges, WHOLE_FILE, wholePages } from './ranges.ts';

/** The cache file's space is freed after so many bytes; doing it at every sync is slow. */
const CACHE_RECLAIM_BYTES = 4 * 1024 * 1024;
const APPENDS_MAX = 1_024;

export class Content {
  readonly durable: BackingFile;
  /** An earlier state of the durable data, for the `restore` fault. Empty if none was saved. */
  readonly older: BackingFile;
  /** The cached bytes that the next sync makes durable. */
  readonly dirty = new Ranges();
  readonly #cache: BackingFile;
  /** The dirty bytes, and those that a failed sync has dropped. */
  readonly #cached = new Ranges();
  /** The dirty bytes that the device has received. */
  readonly #submitted = new Ranges();
  /** Submitted bytes that were overwritten since. `#device` holds their submitted values. */
  readonly #superseded = new Ranges();
  readonly #device: BackingFile;
  /** Changes of the size that are not durable, oldest first. */
  #resizes: { readonly size: number }[] = [];
  /** The size after each of the first appends since the last sync. */
  #appends: number[] = [];
  #size: number;
  #cacheBytes = 0;
  #hasDropped = false;

  /** `name` is the prefix of the backing files. */
  constructor(medium: Medium, name: string, durable = medium.createFile(name)) {
    this.durable = durable;
    this.older = medium.createFile(`${name}.older`);
    this.#cache = medium.createFile(`${name}.cache`);
    this.#device = medium.createFile(`${name}.device`);
    this.#size = durable.size;
  }

  get size(): number {
    return this.#size;
  }

  /** The bytes that can be read, but are not durable. */
  get unsyncedBytes(): number {
    return this.#cached.bytes;
  }

  /** The length of the durable data that no truncation has cut off since. */
  get stableSize(): number {
    return this.#resizes.reduce((least, { size }) => Math.min(least, size), this.durable.size);
  }

  /** Sizes that the file had between two unsynced appends, in ascending order. */
  get sizesBetweenAppends(): number[] {
    return this.#appends.filter((size) => size > this.durable.size && size < this.#size);
  }

  read(offset: number, length: number): Buffer {
    const end = Math.min(offset + length, this.#size);
    const data = Buffer.alloc(Math.max(0, end - offset));
    const durableEnd = Math.min(this.stableSize, end);
    if (durableEnd > offset) this.durable.read(data.subarray(0, durableEnd - offset), offset);
    for (const [from, to] of this.#cached.within(offset, end)) {
      this.#cache.read(data.subarray(from - offset, to - offset), from);
    }
    return data;
  }

  write(data: Buffer, offset: number): void {
    if (data.length === 0) return;
    const end = offset + data.length;
    for (const range of this.#submitted.within(offset, end)) {
      this.#device.copyFrom(this.#cache, range);
      this.#superseded.add(...range);
      this.#submitted.remove(...range);
    }
    this.#cache.write(data, offset);
    this.#cacheBytes += data.length;
    this.#cached.add(offset, end);
    this.dirty.add(offset, end);
    if (end > this.#size && this.#appends.length < APPENDS_MAX) this.#appends.push(end);
    this.#size = Math.max(this.#size, end);
    if (!this.#hasDropped) return;
    // Linux writes whole pages, so dropped bytes in the same pages become dirty again.
    for (const range of this.#cached.within(...wholePages([offset, end]))) this.dirty.add(...range);
  }

  /** Returns a function that makes this change of size, and all earlier ones, durable. */
  resize(size: number): () => void {
    const resize = { size };
    this.#resizes.push(resize);
    this.#cut(size);
    return () => this.#persistResizes(this.#resizes.indexOf(resize) + 1);
  }

  /** Sends the dirty bytes of a range to the device. */
  submit(range: Range): void {
    for (const part of this.dirty.within(...range)) this.#submitted.add(...part);
  }

  /** Makes the submitted bytes of a range durable. */
  flush(range: Range): void {
    for (const part of this.#superseded.within(...range)) this.durable.copyFrom(this.#device, part);
    for (const part of this.#submitted.within(...range)) {
      this.durable.copyFrom(this.#cache, part);
      this.dirty.remove(...part);
      this.#cached.remove(...part);
    }
    this.#superseded.remove(...range);
    this.#submitted.remove(...range);
  }

  /** Makes the changes of size and all submitted bytes durable. */
  commit(): void {
    this.#persistResizes(this.#resizes.length);
    this.flush(WHOLE_FILE);
  }

  sync(range: Range = WHOLE_FILE): void {
    this.submit(range);
    this.commit();
    this.durable.resize(Math.max(this.durable.size, Math.min(this.#size, range[1])));
    if (this.#cached.all.length === 0) this.discardCache();
  }

  /** Makes the changes of size and these dirty ranges durable. Returns the number of bytes. */
  persist(ranges: Iterable<Range>): number {
    this.#persistResizes(this.#resizes.length);
    let bytes = 0;
    for (const range of ranges) {
      this.durable.copyFrom(this.#cache, range);
      bytes += range[1] - range[0];
    }
    return bytes;
  }

  /** As Linux does after a failed sync: the data stays readable, but is never written. */
  dropDirty(range: Range = WHOLE_FILE): void {
    for (const unsubmitted of this.#submitted.gaps(...wholePages(range))) {
      this.#hasDropped ||= this.dirty.within(...unsubmitted).length > 0;
      this.dirty.remove(...unsubmitted);
    }
  }

  /** Leaves only the durable data. */
  discardCache(): void {
    this.#cut(0);
    this.#resizes = [];
    this.#hasDropped = false;
    this.#size = this.durable.size;
    if (this.#cacheBytes < CACHE_RECLAIM_BYTES) return;
    this.#cache.resize(0);
    this.#device.resize(0);
    this.#cacheBytes = 0;
  }

  remove(): void {
    for (const file of [this.durable, this.older, this.#cache, this.#device]) file.remove();
    this.#cacheBytes = 0;
    this.discardCache();
  }

  #cut(size: number): void {
    this.#appends = this.#appends.filter((end) => end <= size);
    this.#cached.truncate(size);
    this.dirty.truncate(size);
    this.#submitted.truncate(size);
    this.#superseded.truncate(size);
    this.#size = size;
  }

  #persistResizes(count: number): void {
    for (const { size } of this.#resizes.splice(0, count)) this.durable.resize(size);
  }
}
