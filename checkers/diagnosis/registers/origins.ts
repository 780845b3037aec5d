// Where and when operations ran. The checker's columns have neither nodes nor clock times.

import type { Events } from '../../../src/history/events.ts';

export interface Origin {
  readonly node?: string | undefined;
  /** Nanoseconds since the start of the run. */
  readonly time?: number | undefined;
}

/** Looks up an event by its source line or index. */
export type OriginAt = (line: number) => Origin | undefined;

/** The events may be a part of a history, so an index is not a position. */
export function originsOf(events: Events): OriginAt {
  return (index) => {
    const direct = events.at(index);
    if (direct?.index === index) return direct;
    for (let low = 0, high = events.length; low < high;) {
      const middle = (low + high) >>> 1;
      const event = events.at(middle);
      if (event === undefined || event.index === index) return event;
      if (event.index < index) low = middle + 1;
      else high = middle;
    }
    return undefined;
  };
}
