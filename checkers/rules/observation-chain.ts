// Holds the successive observations of a rule in memory that is proportional to their changes.

import type { Json } from '../../src/base/json.ts';
import {
  changesBetween,
  continues,
  type RowChanges,
  savesSpace,
  withChanges,
} from '../../src/history/row-changes.ts';
import type { Observation, ObservationEvent } from './rule.ts';

export class ChainedObservation implements Observation {
  readonly invoked: number;
  readonly completed: number;
  readonly time: number;
  readonly notes: Observation['notes'];
  readonly phase: Observation['phase'];
  readonly size: number;
  readonly changes: RowChanges;
  readonly #previous: ChainedObservation | undefined;
  #rows: readonly Json[] | null;

  /** Null if `value` holds neither rows nor changes to those of `previous`. */
  static after(
    previous: ChainedObservation | undefined,
    event: ObservationEvent,
    value: Json | undefined,
  ): ChainedObservation | null {
    if (Array.isArray(value)) {
      const changes = changesBetween(previous?.rows ?? [], value);
      return new ChainedObservation(previous, event, changes, value);
    }
    return previous !== undefined && continues(value, previous.completed, previous.size)
      ? new ChainedObservation(previous, event, value, null)
      : null;
  }

  private constructor(
    previous: ChainedObservation | undefined,
    event: ObservationEvent,
    changes: RowChanges,
    rows: readonly Json[] | null,
  ) {
    this.invoked = event.invoked;
    this.completed = event.completed;
    this.time = event.time;
    this.notes = event.notes;
    this.phase = event.phase;
    this.size = (previous?.size ?? 0) + changes.added.length - changes.removed.length;
    this.changes = changes;
    this.#previous = previous;
    this.#rows = rows;
    if (previous !== undefined && savesSpace(previous.changes, previous.size))
      previous.#rows = null;
  }

  get rows(): readonly Json[] {
    const changes: RowChanges[] = [];
    let base: ChainedObservation = this;
    // The first observation always keeps its rows.
    while (base.#rows === null) {
      changes.push(base.changes);
      base = base.#previous as ChainedObservation;
    }
    this.#rows ??= withChanges(base.#rows, changes.reverse());
    return this.#rows;
  }
}
