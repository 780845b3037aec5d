// A history whose events need not exist as objects.

import { PackedHistory } from './packed/packed-history.ts';
import type { History, Op, Process } from './types.ts';

/** An array of events, or a collection that builds each event when it is requested. */
export interface Events extends Iterable<Op> {
  readonly length: number;
  /** The event at a position from 0, or undefined past the end. */
  at(position: number): Op | undefined;
}

/** All events as objects. For a packed history they are built once, and then stay in memory. */
export function opsOf(events: Events): History {
  if (events instanceof PackedHistory) return events.toArray();
  return Array.isArray(events) ? events : [...events];
}

/** A history with at least both events of each client operation that has one of these indexes. */
export function eventsOfOperations(events: Events, indexes: ReadonlySet<number>): History {
  if (indexes.size === 0) return [];
  if (!(events instanceof PackedHistory)) return opsOf(events);
  const positions = new Set<number>();
  const invocations = new Map<Process, number>();
  for (let position = 0; position < events.length; position++) {
    if (indexes.has(events.indexAt(position))) positions.add(position);
    const process = events.processAt(position);
    const invoked = invocations.get(process) ?? -1;
    const isCall = events.kindAt(position).type === 'invoke';
    invocations.set(process, isCall ? position : -1);
    if (isCall || invoked < 0) continue;
    if (positions.has(position) || positions.has(invoked)) positions.add(invoked).add(position);
  }
  return [...positions].sort((a, b) => a - b).map((position) => events.at(position) as Op);
}
