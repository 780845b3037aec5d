// Sets with one object for each element. A listing alone cannot show whether an object is lost: it
// reads no contents, and under faults MinIO omits stored objects and lists uncommitted ones.

import type { Call, ClientLinks } from 'ordeal';
import type { Bucket } from './bucket.ts';

/** Reads a set within one operation's timeout, without a burst of connections. */
const PARALLEL_READS = 8;

/** By run and set: the elements that any client has stored or downloaded. */
const confirmedByRun = new WeakMap<object, Map<string, Set<string>>>();

export class Sets {
  readonly #bucket: Bucket;
  readonly #trustsListings: boolean;
  readonly #confirmed: Map<string, Set<string>>;

  constructor(bucket: Bucket, { run, options }: ClientLinks) {
    this.#bucket = bucket;
    this.#trustsListings = options['listings'] === 'trusted';
    this.#confirmed = confirmedByRun.get(run) ?? new Map();
    confirmedByRun.set(run, this.#confirmed);
  }

  async add(set: string, element: string, { signal }: Call): Promise<void> {
    await this.#bucket.put(`sets/${set}/${element}`, element, signal);
    this.#confirmedIn(set).add(element);
  }

  /** Only a final read downloads every object, because that takes one request for each. */
  async read(set: string, { signal, isFinal }: Call): Promise<readonly string[]> {
    const listed = await this.#bucket.list(`sets/${set}/`, signal);
    if (this.#trustsListings) return isFinal ? this.#download(set, listed, signal) : listed;
    const confirmed = this.#confirmedIn(set);
    if (!isFinal) {
      const known = listed.filter((element) => confirmed.has(element));
      const others = listed.filter((element) => !confirmed.has(element));
      return [...known, ...(await this.#download(set, others, signal))];
    }
    const unlisted = [...confirmed].filter((element) => !listed.includes(element));
    const [omitted] = await this.#download(set, unlisted, signal);
    // The run repeats the read until the recovery limit.
    if (omitted !== undefined) throw new Error(`the listing omits the stored element ${omitted}`);
    return this.#download(set, listed, signal);
  }

  /** Omits missing objects. One with wrong contents gives a name that is not a valid element. */
  async #download(
    set: string,
    elements: readonly string[],
    signal: AbortSignal,
  ): Promise<readonly string[]> {
    const found: string[] = [];
    for (let start = 0; start < elements.length; start += PARALLEL_READS) {
      const batch = elements.slice(start, start + PARALLEL_READS);
      const objects = await Promise.all(
        batch.map((element) => this.#bucket.get(`sets/${set}/${element}`, signal)),
      );
      for (const [index, element] of batch.entries()) {
        const text = objects[index]?.text;
        if (text === element) this.#confirmedIn(set).add(element);
        if (text !== undefined) found.push(text === element ? element : `${element} (corrupt)`);
      }
    }
    return found;
  }

  #confirmedIn(set: string): Set<string> {
    const elements = this.#confirmed.get(set) ?? new Set();
    this.#confirmed.set(set, elements);
    return elements;
  }
}
