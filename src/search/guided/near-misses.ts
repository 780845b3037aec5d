// How near a history comes to what checkers object to. Each is told by its order of magnitude, so
// that a run that comes twice as near as any before it is a new one.

import type { Json } from '../../base/json.ts';
import type { Op } from '../../history/types.ts';

/** `stale read 6`, and when it was so: nanoseconds since the start of the run. */
type Tell = (what: string, time: number) => void;

/** Less than so many milliseconds is how any run is. */
const NOTABLE_MS = 16;

export class NearMisses {
  readonly #tell: Tell;
  /** By key: the latest write that was acknowledged. */
  readonly #written = new Map<string, { readonly value: Json | undefined; readonly at: number }>();
  /** By kind of operation: when one succeeded last. */
  readonly #served = new Map<string, number>();

  constructor(tell: Tell) {
    this.#tell = tell;
  }

  /** To be told of every event, in their order. */
  op({ type, process, f, key = '', value, time }: Op): void {
    if (type !== 'ok' || process === 'nemesis') return;
    // For ever would be no progress.
    this.#measure('standstill', f, this.#served.get(f), time);
    this.#served.set(f, time);
    if (f === 'write') this.#written.set(key, { value, at: time });
    else if (f === 'cas' && Array.isArray(value)) {
      this.#written.set(key, { value: value[1], at: time });
    } else if (f === 'read' && (typeof value !== 'object' || value === null)) {
      // Another value than the latest: right only while the two operations overlap.
      const latest = this.#written.get(key);
      if (latest?.value !== value) this.#measure('stale', f, latest?.at, time);
    }
  }

  #measure(what: string, f: string, since: number | undefined, time: number): void {
    const ms = (time - (since ?? time)) / 1e6;
    if (ms >= NOTABLE_MS) this.#tell(`${what} ${f} ${Math.floor(Math.log2(ms))}`, time);
  }
}
