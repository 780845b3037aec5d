// Two texts of transactions by sessions.
//
// Plume's, which PolySI and AWDIT read as well, one operation a line; transaction -1 was aborted:
//   w(key,value,session,transaction)
//   r(key,value,session,transaction)
// AWDIT's own, in which a line of - ends a transaction, and one of = a session:
//   w 0 1
//   -----
//   r 0 1
//   =====

import { badInput, type Place, shortened } from '../place.ts';
import type { EventSink } from './event.ts';
import { isExact } from './exact-numbers.ts';
import { JsonCursor } from './json-cursor.ts';
import type { BlockParser } from './line-blocks.ts';
import { SessionTransactions } from './session-transactions.ts';

const PLUME = /^([rw])\((-?\d+),(-?\d+),(\d+),(-?\d+)\)$/;
const AWDIT = /^([rw])\s+(-?\d+)\s+(-?\d+)$/;

const NEWLINE = 0x0a;
const SPACE = 0x20;
const OPEN = 0x28;
const CLOSE = 0x29;
const COMMA = 0x2c;
const DASH = 0x2d;
const LETTER_R = 0x72;
const LETTER_W = 0x77;

/** A number, or its digits. */
type Integer = number | string;

/** Ordinary lines are read from their bytes. The patterns above decide about all others. */
abstract class SessionLines implements BlockParser {
  protected readonly transactions: SessionTransactions;
  readonly #file: string;
  readonly #cursor = new JsonCursor();
  #line = 0;

  constructor(file: string, sink: EventSink) {
    this.#file = file;
    this.transactions = new SessionTransactions(sink);
  }

  get lineCount(): number {
    return this.#line;
  }

  lines(bytes: Buffer, start: number, end: number): void {
    const cursor = this.#cursor;
    cursor.bytes = bytes;
    for (let at = start; at < end; at = cursor.at + 1) {
      this.#line++;
      cursor.at = at;
      cursor.isLost = false;
      if (this.scan(cursor)) continue;
      cursor.at = bytes.indexOf(NEWLINE, at);
      const text = bytes.toString('latin1', at, cursor.at).trim();
      if (text !== '') this.read(text, { file: this.#file, line: this.#line });
    }
  }

  unfinishedLine(bytes: Buffer, start: number, end: number): void {
    this.lines(bytes, start, end);
  }

  finish(): void {
    this.transactions.finish();
  }

  /** Reads an ordinary line up to its newline, or returns false without any effect. */
  protected abstract scan(cursor: JsonCursor): boolean;

  protected abstract read(text: string, place: Place): void;

  protected add(txn: number, isWrite: boolean, key: Integer, value: Integer): void {
    if (isWrite) this.transactions.write(txn, key, value);
    else this.transactions.read(txn, key, value);
  }
}

export class PlumeLines extends SessionLines {
  readonly #byId = new Map<Integer, number>();
  #latestId: Integer = -1;
  #latest = -1;

  protected override scan(cursor: JsonCursor): boolean {
    const letter = cursor.bytes[cursor.at++];
    if (letter !== LETTER_R && letter !== LETTER_W) return false;
    const key = numberAfter(cursor, OPEN);
    const value = numberAfter(cursor, COMMA);
    const session = numberAfter(cursor, COMMA);
    const id = numberAfter(cursor, COMMA);
    if (cursor.isLost || session < 0 || cursor.bytes[cursor.at++] !== CLOSE) return false;
    if (cursor.next() !== NEWLINE) return false;
    this.#add(letter === LETTER_W, key, value, session, id);
    return true;
  }

  protected override read(text: string, place: Place): void {
    const [, kind = '', key = '', value = '', session = '', id = ''] = PLUME.exec(text) ?? [];
    if (kind === '') {
      const expected = 'r(key,value,session,transaction) or w(…), all integers';
      throw badInput(place, `expected ${expected}, found ${shortened(text)}`);
    }
    const name = String(Number(id)) === id ? Number(id) : id;
    this.#add(kind === 'w', numberOf(key), numberOf(value), Number(session), name);
  }

  #add(isWrite: boolean, key: Integer, value: Integer, session: number, id: Integer): void {
    const { transactions, lineCount } = this;
    if (id === -1) {
      // Each write of an aborted transaction stands by itself; what it read counts for nothing.
      if (isWrite) transactions.write(transactions.begin(session, 'fail', lineCount), key, value);
      return;
    }
    if (id !== this.#latestId) {
      this.#latestId = id;
      this.#latest = this.#byId.get(id) ?? transactions.begin(session, 'ok', lineCount);
      this.#byId.set(id, this.#latest);
    }
    this.add(this.#latest, isWrite, key, value);
  }
}

export class AwditLines extends SessionLines {
  #session = 0;
  #txn: number | undefined;

  protected override scan(cursor: JsonCursor): boolean {
    const letter = cursor.bytes[cursor.at++];
    if (letter === DASH) {
      while (cursor.bytes[cursor.at] === DASH) cursor.at++;
      if (cursor.next() !== NEWLINE) return false;
      this.#txn = undefined;
      return true;
    }
    if (letter !== LETTER_R && letter !== LETTER_W) return false;
    const key = numberAfter(cursor, SPACE);
    const value = numberAfter(cursor, SPACE);
    if (cursor.isLost || cursor.next() !== NEWLINE) return false;
    this.#add(letter === LETTER_W, key, value);
    return true;
  }

  protected override read(text: string, place: Place): void {
    if (/^(?:-+|=+)$/.test(text)) {
      this.#txn = undefined;
      if (text.startsWith('=')) this.#session++;
      return;
    }
    const [, kind = '', key = '', value = ''] = AWDIT.exec(text) ?? [];
    if (kind === '') {
      const expected = 'r key value, w key value, ---- or ====';
      throw badInput(place, `expected ${expected}, found ${shortened(text)}`);
    }
    this.#add(kind === 'w', numberOf(key), numberOf(value));
  }

  #add(isWrite: boolean, key: Integer, value: Integer): void {
    this.#txn ??= this.transactions.begin(this.#session, 'ok', this.lineCount);
    this.add(this.#txn, isWrite, key, value);
  }
}

function numberAfter(cursor: JsonCursor, separator: number): number {
  if (cursor.bytes[cursor.at] === separator) cursor.at++;
  else cursor.isLost = true;
  return cursor.wholeNumber();
}

/** A number, or its digits where a double would round it. */
function numberOf(digits: string): Integer {
  return digits.length < 16 || isExact(digits) ? Number(digits) : digits;
}
