// Histories of transactions that come by sessions and know no times: what AWDIT, Plume, PolySI,
// Cobra and dbcop check. Each session becomes a process, and a transaction becomes one event, its
// completion. As nobody knows when anything was called, nothing follows from real time.
//
// In all of them a key that nobody wrote reads as 0.

import type { Json } from '../../base/json.ts';
import type { Place } from '../place.ts';
import type { OpType } from '../types.ts';
import type { EventSink } from './event.ts';

interface Transaction {
  readonly session: number;
  readonly type: OpType;
  readonly items: Json[][];
  readonly line: number;
}

export class SessionTransactions {
  readonly #sink: EventSink;
  readonly #transactions: Transaction[] = [];
  /** Reads of 0, which saw the initial state unless somebody wrote 0 to that key. */
  readonly #zeros: Json[][] = [];
  readonly #zeroWritten = new Set<Json>();
  /** Some number was too large for a double, and is the text of its digits. */
  #hasTexts = false;

  constructor(sink: EventSink) {
    this.#sink = sink;
  }

  /** Begins a transaction; what it did is added with `read` and `write`. */
  begin(session: number, type: 'ok' | 'fail', { line }: Pick<Place, 'line'>): Json[][] {
    const items: Json[][] = [];
    this.#transactions.push({ session, type, items, line });
    return items;
  }

  read(items: Json[][], key: Json, value: Json): void {
    const item: Json[] = ['r', key, value];
    if (typeof key === 'string' || typeof value === 'string') this.#hasTexts = true;
    if (value === 0) this.#zeros.push(item);
    items.push(item);
  }

  write(items: Json[][], key: Json, value: Json): void {
    if (value === 0) this.#zeroWritten.add(key);
    if (typeof key === 'string' || typeof value === 'string') this.#hasTexts = true;
    items.push(['w', key, value]);
  }

  /** Hands everything on, now that it is known who wrote 0. */
  finish(): void {
    for (const item of this.#zeros) if (!this.#zeroWritten.has(item[1] as Json)) item[2] = null;
    if (this.#hasTexts) this.#makeTexts();
    for (const { session, type, items, line } of this.#transactions) {
      this.#sink.push({
        type,
        process: session,
        f: 'txn',
        key: undefined,
        value: items,
        error: undefined,
        isRefused: false,
        time: undefined,
        index: undefined,
        line,
      });
    }
  }

  /** Keys and values are all of one type. */
  #makeTexts(): void {
    for (const { items } of this.#transactions) {
      for (const item of items) {
        item[1] = String(item[1]);
        if (item[2] !== null) item[2] = String(item[2]);
      }
    }
  }
}
