// What becomes of the events of a file: columns for the linearizability checker, ops for every
// other.

import { canonicalJson, type Json } from '../../base/json.ts';
import type { OperationColumns } from '../columns.ts';
import { EventColumnsBuilder } from '../event-columns.ts';
import { HistoryError } from '../history-error.ts';
import { PackedHistory } from '../packed/packed-history.ts';
import type { PackedTransactions } from '../packed/packed-transactions.ts';
import type { Op } from '../types.ts';
import type { EventSink, ImportedEvent } from './event.ts';

/** Pairs events into the columns of their operations; what is not a client's is left out. */
export class ColumnsSink implements EventSink {
  readonly #events = new EventColumnsBuilder();

  push(event: ImportedEvent): void {
    const { type, process, f, key, value, isRefused, line } = event;
    if (typeof process !== 'number') return;
    // Without times: the order of the events is the order of time.
    this.#events.push({ type, process, f, key, value, refused: isRefused, line });
  }

  finish(): OperationColumns {
    return this.#events.finish();
  }
}

/** Collects events as objects. */
export class OpsSink implements EventSink {
  readonly #history: Op[] = [];
  readonly #lines: number[] = [];
  readonly #sequence = new EventSequence();

  /** Per op: the line of the file it comes from. */
  get lines(): readonly number[] {
    return this.#lines;
  }

  push(event: ImportedEvent): void {
    this.#sequence.add(event);
    this.#history.push(opOf(event, event.index ?? this.#history.length));
    this.#lines.push(event.line);
  }

  finish(): Op[] {
    if (this.#sequence.finish().keepsIndexes) return this.#history;
    return this.#history.map((op, index) => ({ ...op, index }));
  }
}

/** Collects the same events as `OpsSink`, in columns. */
export class PackedSink implements EventSink {
  readonly #history = new PackedHistory();
  readonly #sequence = new EventSequence();
  readonly transactions: PackedTransactions = this.#history.transactions;

  push(event: ImportedEvent): void {
    this.#sequence.add(event);
    const op = opOf(event, event.index ?? this.#history.length);
    this.#history.push(op, event.line, event.transaction);
  }

  finish(): PackedHistory {
    if (!this.#sequence.finish().keepsIndexes) this.#history.renumber();
    return this.#history;
  }
}

/** Checks that calls and returns alternate, unless the history consists of returns only. */
class EventSequence {
  /** Function that a process has called; '' after it returned. */
  readonly #outstanding = new Map<number, string>();
  #hasCalls = false;
  #strayReturn: HistoryError | undefined;
  /**
   * True while the file's own indexes ascend, so that complaints can name operations as the file
   * does.
   */
  #keepsIndexes = true;
  #lastIndex = -1;

  add(event: ImportedEvent): void {
    const { process, index } = event;
    if (typeof process === 'number') this.#pair(event, process);
    if (index === undefined || index <= this.#lastIndex) this.#keepsIndexes = false;
    else this.#lastIndex = index;
  }

  finish(): { readonly keepsIndexes: boolean } {
    if (this.#strayReturn !== undefined && this.#hasCalls) throw this.#strayReturn;
    return { keepsIndexes: this.#keepsIndexes };
  }

  #pair(event: ImportedEvent, process: number): void {
    const called = this.#outstanding.get(process);
    if (event.type === 'invoke') {
      if (called !== undefined && called !== '') {
        const text = `process ${process} calls ${event.f} while its ${called} is outstanding`;
        throw new HistoryError('overlapping-operations', event.line, text);
      }
      this.#hasCalls = true;
      this.#outstanding.set(process, event.f);
      return;
    }
    if (called === undefined || called === '') {
      this.#strayReturn ??= new HistoryError(
        called === undefined ? 'return-without-call' : 'return-twice',
        event.line,
        `process ${process} returns from ${event.f}, which it did not call`,
      );
    } else if (called !== event.f) {
      const text = `process ${process} called ${called} but returns from ${event.f}`;
      throw new HistoryError('mismatched-return', event.line, text);
    }
    this.#outstanding.set(process, '');
  }
}

/** A key as ops have it. */
function keyText(key: Json): string {
  return typeof key === 'string' ? key : canonicalJson(key);
}

function opOf(event: ImportedEvent, index: number): Op {
  const { key, value, error, position, link, node } = event;
  const op: { -readonly [Field in keyof Op]: Op[Field] } = {
    index,
    time: event.time ?? 0,
    type: event.type,
    process: typeof event.process === 'number' ? event.process : 'nemesis',
    f: event.f,
  };
  if (key !== undefined) op.key = keyText(key);
  if (value !== undefined) op.value = value;
  if (error !== undefined) op.error = error;
  if (position !== undefined) op.position = position;
  if (link !== undefined) op.link = link;
  if (node !== undefined) op.node = node;
  if (event.final === true) op.final = true;
  return op;
}
