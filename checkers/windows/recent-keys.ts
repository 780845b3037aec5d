// Per-key state of an online check, which is released when a key falls out of use. A released key
// keeps only its name: a fresh state would make its next read look wrong.

/**
 * The default number of uses of other keys for which an unused key is kept, at least. It bounds the
 * memory of a soak run. A key that is idle for this long is rarely used before the final reads.
 */
export const IDLE_EVENTS = 25_000;

export class RecentKeys<State> {
  readonly #idleEvents: number;
  readonly #released = new Set<string>();
  #current = new Map<string, State>();
  #previous = new Map<string, State>();
  #uses = 0;

  constructor(idleEvents: number = IDLE_EVENTS) {
    this.#idleEvents = idleEvents;
  }

  /** Null for a released key, and undefined for one that was never used. */
  peek(key: string): State | null | undefined {
    const state = this.#current.get(key) ?? this.#previous.get(key);
    return state ?? (this.#released.has(key) ? null : undefined);
  }

  /** Returns the state of a key, which `create` makes on its first use. Null if it was released. */
  use(key: string, create: () => State | null): State | null {
    if (++this.#uses > this.#idleEvents) this.#releaseIdle();
    const current = this.#current.get(key);
    if (current !== undefined) return current;
    const known = this.peek(key);
    const state = known === undefined ? create() : known;
    this.#previous.delete(key);
    if (state === null) this.#released.add(key);
    else this.#current.set(key, state);
    return state;
  }

  release(key: string): void {
    this.#current.delete(key);
    this.#previous.delete(key);
    this.#released.add(key);
  }

  #releaseIdle(): void {
    for (const key of this.#previous.keys()) this.#released.add(key);
    this.#previous = this.#current;
    this.#current = new Map();
    this.#uses = 0;
  }
}
