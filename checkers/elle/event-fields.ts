// The fields of an event that a table of transactions needs, without building a packed event.

import type { Events } from '../../src/history/events.ts';
import { PackedHistory } from '../../src/history/packed/packed-history.ts';
import type { Op, Process } from '../../src/history/types.ts';

/** Each method takes the position of an event. */
export interface EventFields {
  kindAt(position: number): Pick<Op, 'type' | 'f'>;
  processAt(position: number): Process;
  indexAt(position: number): number;
  /** The handle of a packed value, or -1. */
  transactionAt(position: number): number;
}

export function fieldsOf(events: Events): EventFields {
  return events instanceof PackedHistory ? events : new ObjectFields(events);
}

class ObjectFields implements EventFields {
  readonly #events: Events;

  constructor(events: Events) {
    this.#events = events;
  }

  kindAt(position: number): Op {
    return this.#events.at(position)!;
  }

  processAt(position: number): Process {
    return this.#events.at(position)!.process;
  }

  indexAt(position: number): number {
    return this.#events.at(position)!.index;
  }

  transactionAt(): number {
    return -1;
  }
}
