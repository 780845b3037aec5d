// One direction of a tapped connection: the data that waits, in order, behind a held call or reply.

/** Beyond this, the sender is no longer read. */
export const QUEUED_BYTES_MAX = 1024 * 1024;
/** Counted for each entry, so that many tiny messages are bounded too. */
const ENTRY_BYTES = 256;

export interface QueueEntry {
  readonly size: number;
  /** Asked whenever the entry is first in line. Absent: it never waits. */
  isHeld?(): boolean;
  pass(): void;
}

export class PieceQueue {
  readonly #setPaused: (isPaused: boolean) => void;
  readonly #entries: QueueEntry[] = [];
  #bytes = 0;
  #isFull = false;
  #isDraining = false;

  constructor(setPaused: (isPaused: boolean) => void) {
    this.#setPaused = setPaused;
  }

  get isFull(): boolean {
    return this.#isFull;
  }

  get isEmpty(): boolean {
    return this.#entries.length === 0;
  }

  add(entry: QueueEntry): void {
    this.#entries.push(entry);
    this.#bytes += entry.size + ENTRY_BYTES;
  }

  /** Passes entries up to the first that is held. An entry may call any method of its queue. */
  drain(): void {
    if (this.#isDraining) return;
    this.#isDraining = true;
    for (let first = this.#entries[0]; first !== undefined; first = this.#entries[0]) {
      if (first.isHeld?.() === true) break;
      this.#entries.shift();
      this.#bytes -= first.size + ENTRY_BYTES;
      first.pass();
    }
    this.#isDraining = false;
    if (this.#isFull === this.#bytes > QUEUED_BYTES_MAX) return;
    this.#isFull = !this.#isFull;
    this.#setPaused(this.#isFull);
  }

  clear(): void {
    this.#entries.length = 0;
    this.#bytes = 0;
    this.drain();
  }
}
