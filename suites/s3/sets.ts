// Sets with one object for each element. A listing alone cannot show whether an object is lost: it
// reads no contents, and under faults MinIO omits stored objects and lists uncommitted ones.

import type { Call, ClientLinks } from 'ordeal';
import type { Bucket } from './bucket.ts';

/** Reads a set within one operation's timeout, without a burst of connections. */
const PARALLEL_READS = 8;

/**
 * A restarted MinIO node reconnects to its peers' drives every 15 s
 * (`defaultMonitorConnectEndpointInterval`), and can deny a stored object until then. This is longer,
 * but below the default limit of the final reads.
 */
const RECONNECT_MS = 18_000;

/** What the clients of one run share. */
interface Shared {
  /** By set: the elements that any client has stored or downloaded. */
  readonly confirmed: Map<string, Set<string>>;
  /** By set: the corrupt objects that any client has downloaded, even in a read that then failed. */
  readonly corrupt: Map<string, Set<string>>;
  finalSinceMs?: number;
}

const byRun = new WeakMap<object, Shared>();

export class Sets {
  readonly #bucket: Bucket;
  readonly #trustsListings: boolean;
  readonly #shared: Shared;

  constructor(bucket: Bucket, { run, options }: ClientLinks) {
    this.#bucket = bucket;
    this.#trustsListings = options['listings'] === 'trusted';
    this.#shared = byRun.get(run) ?? { confirmed: new Map(), corrupt: new Map() };
    byRun.set(run, this.#shared);
  }

  async add(set: string, element: string, { signal }: Call): Promise<void> {
    await this.#bucket.put(`sets/${set}/${element}`, element, signal);
    elementsOf(set, this.#shared.confirmed).add(element);
  }

  /** Only a final read downloads every object, because that takes one request for each. */
  async read(set: string, { signal, isFinal }: Call): Promise<readonly string[]> {
    if (isFinal) return this.#readFinally(set, signal);
    const listed = await this.#bucket.list(`sets/${set}/`, signal);
    if (this.#trustsListings) return listed;
    const confirmed = elementsOf(set, this.#shared.confirmed);
    const known = listed.filter((element) => confirmed.has(element));
    const others = listed.filter((element) => !confirmed.has(element));
    return [...known, ...(await this.#download(set, others, signal))];
  }

  /** If it throws, the run repeats the read until the recovery limit. */
  async #readFinally(set: string, signal: AbortSignal): Promise<readonly string[]> {
    this.#shared.finalSinceMs ??= performance.now();
    const isEarly = performance.now() - this.#shared.finalSinceMs < RECONNECT_MS;
    const listed = await this.#bucket.list(`sets/${set}/`, signal);
    const expected = [...elementsOf(set, this.#shared.confirmed)].filter(
      (element) => !this.#trustsListings || listed.includes(element),
    );
    const unlisted = expected.filter((element) => !listed.includes(element));
    const [omitted] = await this.#download(set, unlisted, signal);
    if (omitted !== undefined) throw new Error(`the listing omits the stored element ${omitted}`);
    const found = await this.#download(set, listed, signal);
    const missing = expected.find((element) => !found.includes(element));
    if (isEarly && missing !== undefined)
      throw new Error(`the element ${missing} is missing so far`);
    return [...new Set([...found, ...elementsOf(set, this.#shared.corrupt)])];
  }

  /** Omits missing objects. */
  async #download(
    set: string,
    elements: readonly string[],
    signal: AbortSignal,
  ): Promise<readonly string[]> {
    const found: string[] = [];
    for (let start = 0; start < elements.length; start += PARALLEL_READS) {
      const batch = elements.slice(start, start + PARALLEL_READS);
      const objects = await Promise.all(batch.map((element) => this.#get(set, element, signal)));
      found.push(...objects.filter((name) => name !== undefined));
    }
    return found;
  }

  /** An object with wrong contents gives a name that is not a valid element. */
  async #get(set: string, element: string, signal: AbortSignal): Promise<string | undefined> {
    const text = (await this.#bucket.get(`sets/${set}/${element}`, signal))?.text;
    if (text === undefined) return undefined;
    const name = text === element ? element : `${element} (corrupt)`;
    elementsOf(set, this.#shared[text === element ? 'confirmed' : 'corrupt']).add(name);
    return name;
  }
}

function elementsOf(set: string, bySet: Map<string, Set<string>>): Set<string> {
  const elements = bySet.get(set) ?? new Set();
  bySet.set(set, elements);
  return elements;
}
