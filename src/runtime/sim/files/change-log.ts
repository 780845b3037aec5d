// The host's files whose simulated copies have changed. The simulator appends to the log in shared
// memory, and workers read it. Only one of these threads runs at a time.

/** `entries`: a directory has gained or lost names. `all`: anything at or below the path. */
export type Extent = 'entries' | 'all';

const LOG_BYTES = 1024 * 1024;
const HEADER_BYTES = 4;
const OVERFLOW = -1;

export class ChangeLog {
  readonly memory: SharedArrayBuffer;
  readonly #length: Int32Array;
  readonly #text: Buffer;
  readonly #extents = new Map<string, Extent>();
  #readBytes = 0;

  constructor(memory = new SharedArrayBuffer(LOG_BYTES)) {
    this.memory = memory;
    this.#length = new Int32Array(memory, 0, 1);
    this.#text = Buffer.from(memory, HEADER_BYTES);
  }

  add(path: string, extent: Extent): void {
    const known = this.extentOf(path);
    if (known === 'all' || known === extent) return;
    const record = `${extent}\0${path}\0`;
    const written = this.#text.write(record, this.#readBytes, 'latin1');
    Atomics.store(this.#length, 0, written < record.length ? OVERFLOW : this.#readBytes + written);
  }

  /** When the log is full, every path counts as changed. */
  extentOf(path: string): Extent | undefined {
    const length = Atomics.load(this.#length, 0);
    if (length === OVERFLOW) return 'all';
    if (length > this.#readBytes) {
      const fields = this.#text.toString('latin1', this.#readBytes, length - 1).split('\0');
      for (let at = 0; at < fields.length; at += 2)
        this.#extents.set(fields[at + 1] as string, fields[at] as Extent);
      this.#readBytes = length;
    }
    return this.#extents.get(path);
  }
}
