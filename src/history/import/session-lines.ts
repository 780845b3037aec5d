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
import {
  CLOSE_PARENTHESIS,
  COMMA,
  DASH,
  LETTER_R,
  LETTER_W,
  NEWLINE,
  OPEN_PARENTHESIS,
  RETURN,
  SPACE,
  ZERO,
} from './ascii.ts';
import type { EventSink } from './event.ts';
import { isExact } from './exact-numbers.ts';
import type { BlockParser } from './line-blocks.ts';
import { SessionTransactions } from './session-transactions.ts';

const PLUME = /^([rw])\((-?\d+), *(-?\d+), *(\d+), *(-?\d+)\)$/;
const AWDIT = /^([rw])\s+(-?\d+)\s+(-?\d+)$/;
const SMALL_ID_LIMIT = 1 << 22;

/** A number, or its digits. */
type Integer = number | string;
type Kind = 'r' | 'w';

/** Ordinary lines are read from their bytes. The patterns above decide about all others. */
abstract class SessionLines implements BlockParser {
  protected readonly transactions: SessionTransactions;
  readonly #file: string;
  /** The numbers on the line that is being scanned. */
  protected readonly numbers: [number, number, number, number] = [0, 0, 0, 0];
  #line = 0;

  constructor(file: string, sink: EventSink) {
    this.#file = file;
    this.transactions = new SessionTransactions(sink);
  }

  get lineCount(): number {
    return this.#line;
  }

  lines(bytes: Buffer, start: number, end: number): void {
    for (let at = start, newline = 0; at < end; at = newline + 1) {
      this.#line++;
      newline = this.scan(bytes, at);
      if (newline >= 0) continue;
      newline = bytes.indexOf(NEWLINE, at);
      const text = bytes.toString('latin1', at, newline).trim();
      if (text !== '') this.read(text, { file: this.#file, line: this.#line });
    }
  }

  unfinishedLine(bytes: Buffer, start: number, end: number): void {
    this.lines(bytes, start, end);
  }

  finish(): void {
    this.transactions.finish();
  }

  /** Reads an ordinary line and returns the position of its newline; otherwise -1. */
  protected abstract scan(bytes: Buffer, start: number): number;

  protected abstract read(text: string, place: Place): void;
}

export class PlumeLines extends SessionLines {
  /** Most files number their transactions from 0, and an array is then cheaper than a map. */
  readonly #bySmallId: number[] = [];
  readonly #byId = new Map<Integer, number>();
  #latestId: Integer = -1;
  #latest = -1;

  protected override scan(bytes: Buffer, start: number): number {
    const kind = kindOf(bytes[start]);
    if (kind === undefined || bytes[start + 1] !== OPEN_PARENTHESIS) return -1;
    const { numbers } = this;
    const at = scanNumbers(bytes, start + 2, COMMA, 4, numbers);
    const newline = at >= 0 && bytes[at] === CLOSE_PARENTHESIS ? newlineAt(bytes, at + 1) : -1;
    if (newline >= 0) this.#add(kind, numbers[0], numbers[1], numbers[2], numbers[3]);
    return newline;
  }

  protected override read(text: string, place: Place): void {
    const [, kind = '', key = '', value = '', session = '', id = ''] = PLUME.exec(text) ?? [];
    if (kind === '') {
      const expected = 'r(key,value,session,transaction) or w(…), all integers';
      throw badInput(place, `expected ${expected}, found ${shortened(text)}`);
    }
    const name = String(Number(id)) === id ? Number(id) : id;
    this.#add(kind as Kind, numberOf(key), numberOf(value), Number(session), name);
  }

  #add(kind: Kind, key: Integer, value: Integer, session: number, id: Integer): void {
    const { transactions, lineCount } = this;
    if (id === -1) {
      // Each write of an aborted transaction stands by itself; what it read counts for nothing.
      if (kind === 'w')
        transactions.add(transactions.begin(session, 'fail', lineCount), kind, key, value);
      return;
    }
    if (id !== this.#latestId) this.#switchTo(id, session);
    transactions.add(this.#latest, kind, key, value);
  }

  #switchTo(id: Integer, session: number): void {
    const isSmall = typeof id === 'number' && id >= 0 && id < SMALL_ID_LIMIT;
    const known = isSmall ? this.#bySmallId[id] : this.#byId.get(id);
    this.#latestId = id;
    this.#latest = known ?? this.transactions.begin(session, 'ok', this.lineCount);
    if (isSmall) this.#bySmallId[id] = this.#latest;
    else this.#byId.set(id, this.#latest);
  }
}

export class AwditLines extends SessionLines {
  #session = 0;
  #txn: number | undefined;

  protected override scan(bytes: Buffer, start: number): number {
    const kind = kindOf(bytes[start]);
    if (kind === undefined) return this.#scanDashes(bytes, start);
    const { numbers } = this;
    const at = bytes[start + 1] === SPACE ? scanNumbers(bytes, start + 2, SPACE, 2, numbers) : -1;
    const newline = at < 0 ? -1 : newlineAt(bytes, at);
    if (newline >= 0) this.#add(kind, numbers[0], numbers[1]);
    return newline;
  }

  #scanDashes(bytes: Buffer, start: number): number {
    let at = start;
    while (bytes[at] === DASH) at++;
    const newline = at === start ? -1 : newlineAt(bytes, at);
    if (newline >= 0) this.#txn = undefined;
    return newline;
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
    this.#add(kind as Kind, numberOf(key), numberOf(value));
  }

  #add(kind: Kind, key: Integer, value: Integer): void {
    this.#txn ??= this.transactions.begin(this.#session, 'ok', this.lineCount);
    this.transactions.add(this.#txn, kind, key, value);
  }
}

function kindOf(letter: number | undefined): Kind | undefined {
  return letter === LETTER_R ? 'r' : letter === LETTER_W ? 'w' : undefined;
}

function newlineAt(bytes: Buffer, at: number): number {
  const newline = bytes[at] === RETURN ? at + 1 : at;
  return bytes[newline] === NEWLINE ? newline : -1;
}

/**
 * Reads `count` unsigned numbers without leading zeros, of at most 15 digits, which a double holds
 * exactly. Returns the position after them, or -1.
 */
function scanNumbers(
  bytes: Buffer,
  start: number,
  separator: number,
  count: number,
  into: number[],
): number {
  let at = start;
  for (let i = 0; i < count; i++) {
    if (i > 0 && bytes[at++] !== separator) return -1;
    const first = at;
    let number = 0;
    for (; ; at++) {
      const digit = (bytes[at] as number) - ZERO;
      if (digit < 0 || digit > 9) break;
      number = number * 10 + digit;
    }
    if (at === first || at - first > 15 || (bytes[first] === ZERO && at - first > 1)) return -1;
    into[i] = number;
  }
  return at;
}

/** A number, or its digits where a double would round it. */
function numberOf(digits: string): Integer {
  return digits.length < 16 || isExact(digits) ? Number(digits) : digits;
}
