// A sparse file on the real disk. It is created at its first use and opened on demand, because a
// volume can have more files than a process may keep open.

import {
  closeSync,
  constants,
  ftruncateSync,
  openSync,
  readSync,
  rmSync,
  writeSync,
} from 'node:fs';
import { hostMonotonicMs, hostWallMs } from '../../../base/clock.ts';
import { BackingFile, type Medium } from './backing-file.ts';

const OPEN_FILES_MAX = 512;

const descriptors = new Map<HostFile, number>();

/** `store` is the real directory for the backing files. */
export function hostMedium(store: string): Medium {
  return {
    createFile: (name) => new HostFile(`${store}/${name}`),
    wallNs: () => BigInt(hostWallMs()) * 1_000_000n,
    monotonicMs: hostMonotonicMs,
  };
}

export class HostFile extends BackingFile {
  readonly #path: string | Buffer;
  #size: number;

  /** `size` is that of the existing file at `path`, if there is one. */
  constructor(path: string | Buffer, size = 0) {
    super();
    this.#path = path;
    this.#size = size;
  }

  get size(): number {
    return this.#size;
  }

  read(buffer: Buffer, offset: number): void {
    const isInside = offset < this.#size;
    buffer.fill(0, isInside ? readSync(this.#open(), buffer, 0, buffer.length, offset) : 0);
  }

  write(data: Buffer, offset: number): void {
    for (let done = 0; done < data.length;) {
      done += writeSync(this.#open(), data, done, data.length - done, offset + done);
    }
    this.#size = Math.max(this.#size, offset + data.length);
  }

  resize(size: number): void {
    if (size !== this.#size) ftruncateSync(this.#open(), size);
    this.#size = size;
  }

  remove(): void {
    this.#close();
    rmSync(this.#path, { force: true });
    this.#size = 0;
  }

  #open(): number {
    let descriptor = descriptors.get(this);
    if (descriptor !== undefined) return descriptor;
    const [oldest] = descriptors.keys();
    if (oldest !== undefined && descriptors.size >= OPEN_FILES_MAX) oldest.#close();
    const flags = constants.O_RDWR | constants.O_CREAT | constants.O_NOFOLLOW;
    descriptor = openSync(this.#path, flags, 0o600);
    descriptors.set(this, descriptor);
    return descriptor;
  }

  #close(): void {
    const descriptor = descriptors.get(this);
    if (descriptor !== undefined) closeSync(descriptor);
    descriptors.delete(this);
  }
}
