// Histories of transactions that come by sessions and know no times: what AWDIT, Plume, PolySI,
// Cobra and dbcop check. Each session becomes a process, and a transaction becomes one event, its
// completion. As nobody knows when anything was called, nothing follows from real time.
//
// In all of them a key that nobody wrote reads as 0.

import type { Json } from '../../base/json.ts';
import { MICRO_OP_WIDTH, READ_NAME, WRITE_NAME } from '../packed/micro-op-layout.ts';
import { PackedTransactions } from '../packed/packed-transactions.ts';
import type { EventSink } from './event.ts';

/** Collects the whole file, because a later line may add to a transaction or write a 0. */
export class SessionTransactions {
  readonly #sink: EventSink;
  readonly #packed: PackedTransactions;
  // One item per transaction.
  readonly #sessions: number[] = [];
  readonly #lines: number[] = [];
  readonly #handles: number[] = [];
  readonly #failed = new Set<number>();
  /** The handles of the later parts of transactions whose lines are not consecutive. */
  readonly #continuations = new Map<number, number[]>();
  /** The transaction that is being packed, or -1. */
  #open = -1;
  /** Transactions with a read of 0, which saw the initial state unless 0 was written to the key. */
  readonly #zeroReaders = new Set<number>();
  readonly #zeroWritten = new Set<Json>();
  /** Some number was too large for a double, and is the text of its digits. */
  #hasTexts = false;

  constructor(sink: EventSink) {
    this.#sink = sink;
    this.#packed = sink.transactions ?? new PackedTransactions();
  }

  /** Begins a transaction, and returns its number for `add`. */
  begin(session: number, type: 'ok' | 'fail', line: number): number {
    const txn = this.#sessions.push(session) - 1;
    this.#lines.push(line);
    if (type === 'fail') this.#failed.add(txn);
    this.#switchTo(txn);
    return txn;
  }

  add(txn: number, kind: 'r' | 'w', key: Json, value: Json): void {
    if (txn !== this.#open) this.#switchTo(txn);
    if (typeof key === 'string' || typeof value === 'string') this.#hasTexts = true;
    if (value === 0) {
      if (kind === 'w') this.#zeroWritten.add(key);
      else if (!this.#zeroWritten.has(key)) this.#zeroReaders.add(txn);
    }
    const { codes } = this.#packed;
    this.#packed.add(kind === 'w' ? WRITE_NAME : READ_NAME, codes.code(key), codes.code(value));
  }

  /** Hands everything on, now that it is known who wrote 0. */
  finish(): void {
    this.#switchTo(-1);
    for (const txn of this.#zeroReaders) {
      this.#markInitialReads(this.#handles[txn] as number);
      for (const part of this.#continuations.get(txn) ?? []) this.#markInitialReads(part);
    }
    const isShared = this.#packed === this.#sink.transactions && !this.#hasTexts;
    this.#handles.forEach((handle, txn) => {
      const isFinal = isShared && !this.#continuations.has(txn);
      this.#sink.push({
        type: this.#failed.has(txn) ? 'fail' : 'ok',
        process: this.#sessions[txn],
        f: 'txn',
        key: undefined,
        value: isFinal ? undefined : this.#valueOf(txn, handle),
        transaction: isFinal ? handle : undefined,
        error: undefined,
        isRefused: false,
        time: undefined,
        index: undefined,
        line: this.#lines[txn] as number,
      });
    });
  }

  /** Replaces 0 with null in the reads of keys to which 0 was never written. */
  #markInitialReads(handle: number): void {
    const packed = this.#packed;
    const page = packed.pageOf(handle);
    const end = packed.startOf(handle) + packed.sizeOf(handle) * MICRO_OP_WIDTH;
    for (let at = packed.startOf(handle); at < end; at += MICRO_OP_WIDTH) {
      if (packed.codes.value(page[at + 2] as number) !== 0) continue;
      const key = packed.codes.value(page[at + 1] as number) as Json;
      if (!this.#zeroWritten.has(key)) page[at + 2] = packed.codes.code(null);
    }
  }

  #switchTo(txn: number): void {
    const open = this.#open;
    if (open === this.#handles.length) this.#handles.push(this.#packed.commit());
    else if (open >= 0) {
      const parts = this.#continuations.get(open) ?? [];
      parts.push(this.#packed.commit());
      this.#continuations.set(open, parts);
    }
    this.#open = txn;
    this.#packed.begin();
  }

  #valueOf(txn: number, handle: number): Json {
    const items = this.#packed.unpack(handle);
    for (const part of this.#continuations.get(txn) ?? []) {
      for (const item of this.#packed.unpack(part)) items.push(item);
    }
    if (!this.#hasTexts) return items;
    for (const item of items) {
      // Keys and values are all of one type.
      item[1] = String(item[1]);
      if (item[2] !== null) item[2] = String(item[2]);
    }
    return items;
  }
}
