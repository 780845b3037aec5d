// Counts the events of one scenario in bounded memory.

import { type EventSource, type Sighting, splitEvent } from '../../faults/vocabulary/scenario.ts';

/** For each source, so that a noisy log does not displace role changes and file operations. */
export const EVENTS_MAX = 300;

export class Sightings {
  isTruncated = false;
  readonly #sightings = new Map<string, Sighting>();
  readonly #sizes = new Map<EventSource, number>();

  get all(): readonly Sighting[] {
    return [...this.#sightings.values()];
  }

  add(sighting: Omit<Sighting, 'count'>): void {
    const [source, text] = splitEvent(sighting.event);
    const key = `${sighting.role} ${sighting.event}`;
    const known = this.#sightings.get(key);
    const size = this.#sizes.get(source) ?? 0;
    if (known !== undefined) this.#sightings.set(key, { ...known, count: known.count + 1 });
    else if (size >= EVENTS_MAX) this.isTruncated = true;
    else if (text !== '') {
      this.#sizes.set(source, size + 1);
      this.#sightings.set(key, { ...sighting, count: 1 });
    }
  }
}
