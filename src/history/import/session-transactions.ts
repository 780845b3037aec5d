// Histories of transactions that come by sessions and know no times: what AWDIT, Plume, PolySI,
// Cobra and dbcop check. Each session becomes a process, and a transaction becomes one event, its
// completion. As nobody knows when anything was called, nothing follows from real time.
//
// In all of them a key that nobody wrote reads as 0.

import type { Json } from '../../base/json.ts';
import { PackedTransactions, READ_NAME, WRITE_NAME } from '../packed/packed-transactions.ts';
import { IntColumn, NumberColumn } from '../packed/paged-column.ts';
import { ValueCodes } from '../packed/value-codes.ts';
import type { EventSink } from './event.ts';

/** Collects the whole file, because a later line may add to a transaction or write a 0. */
export class SessionTransactions {
  readonly #sink: EventSink;
  readonly #codes = new ValueCodes();
  // One row per transaction.
  readonly #session = new NumberColumn();
  readonly #hasFailed = new IntColumn();
  readonly #line = new IntColumn();
  /** Its first and last micro-operation, or -1. */
  readonly #first = new IntColumn();
  readonly #last = new IntColumn();
  #count = 0;
  // One row per micro-operation, in file order.
  readonly #name = new IntColumn();
  readonly #key = new IntColumn();
  readonly #value = new IntColumn();
  /** The number of rows of other transactions before this transaction's next one. */
  readonly #gap = new IntColumn();
  #mopCount = 0;
  /** On all other keys, a read of 0 saw the initial state. */
  readonly #zeroWritten = new Set<Json>();
  /** Some number was too large for a double, and is the text of its digits. */
  #hasTexts = false;

  constructor(sink: EventSink) {
    this.#sink = sink;
  }

  /** Begins a transaction, and returns its number for `read` and `write`. */
  begin(session: number, type: 'ok' | 'fail', line: number): number {
    const txn = this.#count++;
    this.#session.set(txn, session);
    this.#hasFailed.set(txn, type === 'fail' ? 1 : 0);
    this.#line.set(txn, line);
    this.#first.set(txn, -1);
    this.#last.set(txn, -1);
    return txn;
  }

  read(txn: number, key: Json, value: Json): void {
    this.#add(txn, READ_NAME, key, value);
  }

  write(txn: number, key: Json, value: Json): void {
    if (value === 0) this.#zeroWritten.add(key);
    this.#add(txn, WRITE_NAME, key, value);
  }

  /** Hands everything on, now that it is known who wrote 0. */
  finish(): void {
    const unshared = new PackedTransactions();
    for (let txn = 0; txn < this.#count; txn++) {
      const shared = this.#sink.transactions;
      const handle = this.#pack(txn, shared ?? unshared);
      this.#sink.push({
        type: this.#hasFailed.get(txn) === 1 ? 'fail' : 'ok',
        process: this.#session.get(txn),
        f: 'txn',
        key: undefined,
        value: shared === undefined ? unshared.unpack(handle) : undefined,
        transaction: shared === undefined ? undefined : handle,
        error: undefined,
        isRefused: false,
        time: undefined,
        index: undefined,
        line: this.#line.get(txn),
      });
    }
  }

  #add(txn: number, name: number, key: Json, value: Json): void {
    if (typeof key === 'string' || typeof value === 'string') this.#hasTexts = true;
    const mop = this.#mopCount++;
    this.#name.set(mop, name);
    this.#key.set(mop, this.#codes.code(key));
    this.#value.set(mop, this.#codes.code(value));
    this.#gap.set(mop, 0);
    const last = this.#last.get(txn);
    if (last < 0) this.#first.set(txn, mop);
    else if (last + 1 < mop) this.#gap.set(last, mop - last - 1);
    this.#last.set(txn, mop);
  }

  #pack(txn: number, transactions: PackedTransactions): number {
    const { codes } = transactions;
    const last = this.#last.get(txn);
    transactions.begin();
    for (let mop = this.#first.get(txn); mop >= 0 && mop <= last; mop += 1 + this.#gap.get(mop)) {
      let key = this.#codes.value(this.#key.get(mop)) as Json;
      let value = this.#codes.value(this.#value.get(mop)) as Json;
      if (value === 0 && !this.#zeroWritten.has(key)) value = null;
      // Keys and values are all of one type.
      if (this.#hasTexts) {
        key = String(key);
        if (value !== null) value = String(value);
      }
      transactions.add(this.#name.get(mop), codes.code(key), codes.code(value));
    }
    return transactions.commit();
  }
}
