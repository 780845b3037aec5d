// Finds all operations on some keys without reading the whole history again. A key is typically
// used for a while and read once more at the end, so a few ranges of positions locate it.

import { formatNumber } from '../../src/base/text.ts';
import { eventsBetween, type RecordedHistory } from '../../src/history/recorded-history.ts';
import type { History, Op, Process } from '../../src/history/types.ts';
import type { Operation } from '../operations.ts';
import { NeedsWholeHistory, type WindowBudget } from './windowed-check.ts';

/** The distinct keys of an invocation. */
export type KeysOf = (invocation: Op) => readonly string[];

/** Uses of a key share a range if their distance is at most this part of a window. */
const GAP_SHARE = 1 / 4;

export class KeyIndex {
  readonly #history: RecordedHistory;
  readonly #keysOf: KeysOf;
  readonly #budget: WindowBudget;
  /** For each key: its number of events, and then the first and last position of each range. */
  readonly #entries = new Map<string, number[]>();

  /**
   * Reads the history once, and passes every operation to `inspect`. Throws `NeedsWholeHistory` if
   * invocations and completions do not alternate.
   */
  constructor(
    history: RecordedHistory,
    keysOf: KeysOf,
    budget: WindowBudget,
    inspect: (operation: Operation) => void,
  ) {
    this.#history = history;
    this.#keysOf = keysOf;
    this.#budget = budget;
    const open = new Map<Process, { readonly began: Op; readonly keys: readonly string[] }>();
    let position = -1;
    for (const op of history) {
      position++;
      if (op.process === 'nemesis') continue;
      const call = open.get(op.process);
      if ((op.type === 'invoke') !== (call === undefined)) {
        throw new NeedsWholeHistory(`event ${op.index} does not pair with an event of its process`);
      }
      const keys = call?.keys ?? keysOf(op);
      for (const key of keys) this.#note(key, position);
      if (call === undefined) open.set(op.process, { began: op, keys });
      else {
        open.delete(op.process);
        inspect({ began: call.began, ended: op });
      }
    }
    for (const { began } of open.values()) inspect({ began, ended: null });
  }

  get size(): number {
    return this.#entries.size;
  }

  /** In order of first use. */
  keys(): Iterable<string> {
    return this.#entries.keys();
  }

  eventsOn(key: string): number {
    return this.#entries.get(key)?.[0] ?? 0;
  }

  firstPositionOf(key: string): number {
    return this.#entries.get(key)?.[1] ?? Infinity;
  }

  /** Throws `NeedsWholeHistory` if a window of these keys would exceed the budget. */
  checkSize(keys: Iterable<string>): void {
    let events = 0;
    for (const key of keys) events += this.eventsOn(key);
    if (events <= this.#budget.eventsMax) return;
    throw new NeedsWholeHistory(`one window would hold ${formatNumber(events)} events`);
  }

  /** Every operation that uses one of the keys, in order of invocation. */
  operationsOn(keys: ReadonlySet<string>): readonly Operation[] {
    this.checkSize(keys);
    const operations: Operation[] = [];
    const open = new Map<Process, { began: Op; ended: Op | null }>();
    let next = 0;
    for (const [first, last] of this.#rangesOf(keys)) {
      for (const op of eventsBetween(this.#history, Math.max(next, first), last + 1)) {
        const operation = open.get(op.process);
        if (operation !== undefined) {
          operation.ended = op;
          open.delete(op.process);
        } else if (this.#invokesAny(op, keys)) {
          const invoked = { began: op, ended: null };
          open.set(op.process, invoked);
          operations.push(invoked);
        }
      }
      next = Math.max(next, last + 1);
    }
    return operations;
  }

  #invokesAny(op: Op, keys: ReadonlySet<string>): boolean {
    if (op.type !== 'invoke' || op.process === 'nemesis') return false;
    return this.#keysOf(op).some((key) => keys.has(key));
  }

  #note(key: string, position: number): void {
    const entry = this.#entries.get(key);
    if (entry === undefined) {
      this.#entries.set(key, [1, position, position]);
      return;
    }
    (entry[0] as number)++;
    const gap = position - (entry.at(-1) as number);
    if (gap <= this.#budget.windowEvents * GAP_SHARE) entry[entry.length - 1] = position;
    // Unlike push, concat reserves no spare capacity.
    else this.#entries.set(key, entry.concat(position, position));
  }

  #rangesOf(keys: Iterable<string>): readonly (readonly [number, number])[] {
    const ranges: [number, number][] = [];
    for (const key of keys) {
      const entry = this.#entries.get(key) ?? [];
      for (let at = 1; at < entry.length; at += 2) {
        ranges.push([entry[at] as number, entry[at + 1] as number]);
      }
    }
    return ranges.sort(([a], [b]) => a - b);
  }
}

/** The events of the operations, in their recorded order. */
export function historyOf(operations: Iterable<Operation>): History {
  const events: Op[] = [];
  for (const { began, ended } of operations) {
    events.push(began);
    if (ended !== null) events.push(ended);
  }
  return events.sort((a, b) => a.index - b.index);
}
