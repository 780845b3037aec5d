// Queries on the history of a run that never load all of it, because it may be on disk
// (long-history.ts).

import { clientEventCounts, PackedHistory } from './packed/packed-history.ts';
import type { History, Op, OpType } from './types.ts';

/** Events in time order. An array of events is one. */
export interface RecordedHistory extends Iterable<Op> {
  readonly length: number;
  /** Positions must not be negative. */
  slice(from: number, to?: number): History;
}

/** The number of client events of each type. */
export type EventCounts = Readonly<Record<OpType, number>>;

/** A history that answers some queries without parsing every event. */
export interface IndexedHistory extends RecordedHistory {
  positionAt(time: number): number;
  countBefore(position: number): EventCounts;
  /** All events whose `process`, `f` or `type` is `word`, and possibly others. */
  mentioning(word: string): Iterable<Op>;
}

const SLICE_EVENTS = 512;

export function isInMemory(history: Iterable<Op>): history is History {
  return Array.isArray(history);
}

function isIndexed(history: Iterable<Op>): history is IndexedHistory {
  return 'mentioning' in history;
}

/** Counts the client events before a position. */
export function countEvents(history: Iterable<Op>, before: number = Infinity): EventCounts {
  if (isIndexed(history)) return history.countBefore(before);
  if (history instanceof PackedHistory && before >= history.length) {
    return clientEventCounts(history);
  }
  const counts = { invoke: 0, ok: 0, fail: 0, info: 0 };
  let position = 0;
  for (const { process, type } of history) {
    if (position++ >= before) break;
    if (process !== 'nemesis') counts[type]++;
  }
  return counts;
}

/** The position of the first event at or after `time`, or the length if there is none. */
export function positionAt(history: RecordedHistory, time: number): number {
  if (isIndexed(history)) return history.positionAt(time);
  return firstPosition(history.length, (at) => (history.slice(at, at + 1)[0] as Op).time >= time);
}

export function* eventsBetween(
  history: RecordedHistory,
  from: number,
  to: number = history.length,
): Generator<Op> {
  for (let start = from; start < to; start += SLICE_EVENTS) {
    yield* history.slice(start, Math.min(to, start + SLICE_EVENTS));
  }
}

/** Both times are inclusive, in nanoseconds. */
export function* eventsDuring(
  history: RecordedHistory,
  from: number,
  until: number,
): Generator<Op> {
  for (const op of eventsBetween(history, positionAt(history, from))) {
    if (op.time > until) return;
    yield op;
  }
}

export function* eventsWith(
  history: Iterable<Op>,
  field: 'process' | 'f' | 'type',
  value: string,
): Generator<Op> {
  if (history instanceof PackedHistory && field === 'process' && value === 'nemesis') {
    return yield* history.select(({ isClient }) => !isClient);
  }
  for (const op of isIndexed(history) ? history.mentioning(value) : history) {
    if (op[field] === value) yield op;
  }
}

export function firstEvent(history: Iterable<Op>, matches: (op: Op) => boolean): Op | undefined {
  for (const op of history) if (matches(op)) return op;
  return undefined;
}

export function lastEvent(history: Iterable<Op>, matches: (op: Op) => boolean): Op | undefined {
  let last: Op | undefined;
  for (const op of history) if (matches(op)) last = op;
  return last;
}

export function someEvent(history: Iterable<Op>, matches: (op: Op) => boolean): boolean {
  return firstEvent(history, matches) !== undefined;
}

/** Binary search for the position from which `holds` is true. Returns `length` if it never is. */
export function firstPosition(length: number, holds: (position: number) => boolean): number {
  let low = 0;
  for (let high = length; low < high;) {
    const middle = Math.floor((low + high) / 2);
    if (holds(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
