// Reads an ordinary `txn` event from its bytes straight into packed transactions:
//   {"index":3,"time":9,"type":"ok","process":0,"f":"txn","value":[["r",1,[5]],["append",2,7]]}
//   {:index 3, :time 9, :type :ok, :process 0, :f :txn, :value [[:r 1 [5]] [:append 2 7]]}
// The fields may be in any order, and JSON may have extra fields. The scanner declines everything
// else, such as an `error` or a line break, and leaves that event to the format's general reader.

import type { PackedTransactions } from '../packed/packed-transactions.ts';
import { isRefusal } from '../refusal.ts';
import type { OpType } from '../types.ts';
import { NEWLINE, OBJECT_END, SPACE } from './ascii.ts';
import { COMMON_FIELDS, type EventSink, RARE_FIELDS } from './event.ts';
import { scanName, skipValue } from './extra-fields.ts';
import type { Notation } from './formats.ts';
import type { JsonCursor } from './json-cursor.ts';
import { afterSeparator, afterWord, scanMicroOps } from './micro-op-scanner.ts';

const FIELDS: readonly string[] = ['index', 'time', 'type', 'process', 'f', 'value'];
const [INDEX, TIME, TYPE, PROCESS, FUNCTION, VALUE] = [0, 1, 2, 3, 4, 5] as const;
const REQUIRED = (1 << TYPE) | (1 << PROCESS) | (1 << FUNCTION) | (1 << VALUE);
const MEANINGFUL: ReadonlySet<string> = new Set([...COMMON_FIELDS, ...RARE_FIELDS]);
const TYPES: readonly OpType[] = ['invoke', 'ok', 'fail', 'info'];

/** After so many declined events in a row, only one in so many is tried. */
const MISSES_MAX = 16;

type Words = readonly Uint8Array[];

export class TransactionScanner {
  readonly #sink: EventSink;
  readonly #isEdn: boolean;
  readonly #starts: Words;
  readonly #fields: Words;
  readonly #types: Words;
  readonly #functions: Words;
  /** By field: its number, or the position of its word. */
  readonly #numbers: number[] = FIELDS.map(() => 0);
  /** One bit for each field of the event. */
  #seen = 0;
  #misses = 0;

  constructor(notation: Notation, sink: EventSink) {
    const isEdn = notation === 'edn';
    const word = (text: string): string => (isEdn ? `:${text}` : `"${text}"`);
    this.#sink = sink;
    this.#isEdn = isEdn;
    this.#starts = bytesOf(isEdn ? ['{', '#jepsen.history.Op{'] : ['{']);
    this.#fields = bytesOf(FIELDS.map((name) => `${word(name)}${isEdn ? ' ' : ':'}`));
    this.#types = bytesOf(TYPES.map(word));
    this.#functions = bytesOf([word('txn')]);
  }

  /** Pushes the event at the cursor and moves past it, or returns false and leaves the cursor. */
  readForm(cursor: JsonCursor, line: number): boolean {
    const start = cursor.at;
    return this.#scan(cursor) ? this.#push(line) : this.#decline(cursor, start);
  }

  /** The same for a whole line. If `index` is given, the event needs that index and a time. */
  readLine(cursor: JsonCursor, line: number, index?: number): boolean {
    const start = cursor.at;
    const isAccepted =
      this.#scan(cursor) &&
      cursor.next() === NEWLINE &&
      (index === undefined || (this.#field(INDEX) === index && this.#field(TIME) !== undefined));
    if (!isAccepted) return this.#decline(cursor, start);
    cursor.at++;
    return this.#push(line);
  }

  #decline(cursor: JsonCursor, start: number): false {
    this.#misses++;
    cursor.at = start;
    cursor.isLost = false;
    return false;
  }

  #push(line: number): true {
    const type = TYPES[this.#numbers[TYPE] as number] as OpType;
    this.#misses = 0;
    this.#sink.push({
      type,
      process: (this.#numbers[PROCESS] as number) | 0,
      f: 'txn',
      key: undefined,
      value: undefined,
      transaction: (this.#sink.transactions as PackedTransactions).commit(),
      error: undefined,
      isRefused: isRefusal(type, undefined),
      time: this.#field(TIME),
      index: this.#field(INDEX),
      line,
    });
    return true;
  }

  #field(field: number): number | undefined {
    return (this.#seen & (1 << field)) === 0 ? undefined : this.#numbers[field];
  }

  #scan(cursor: JsonCursor): boolean {
    if (this.#misses > MISSES_MAX && this.#misses % MISSES_MAX !== 0) return false;
    const { transactions } = this.#sink;
    if (transactions === undefined || skipOneOf(cursor, this.#starts) < 0) return false;
    const { bytes } = cursor;
    let seen = 0;
    let field = -1;
    for (let at = cursor.at; at >= 0; at = afterSeparator(bytes, cursor.at, this.#isEdn)) {
      cursor.at = at;
      field = skipOneOf(cursor, this.#fields, field === VALUE ? INDEX : field + 1);
      if (field < 0 && !this.#isEdn && skipExtraField(cursor)) continue;
      if (field < 0 || (seen & (1 << field)) !== 0) return false;
      seen |= 1 << field;
      if (bytes[cursor.at] === SPACE) cursor.at++;
      if (field === VALUE) {
        if (!scanMicroOps(cursor, this.#isEdn, transactions)) return false;
        continue;
      }
      const words = field === TYPE ? this.#types : field === FUNCTION ? this.#functions : null;
      const number = words === null ? cursor.wholeNumber() : skipOneOf(cursor, words);
      if (number < 0 || (field === PROCESS && number > 0x7fffffff)) return false;
      this.#numbers[field] = number;
    }
    this.#seen = seen;
    return bytes[cursor.at++] === OBJECT_END && !cursor.isLost && (seen & REQUIRED) === REQUIRED;
  }
}

function skipExtraField(cursor: JsonCursor): boolean {
  const name = scanName(cursor);
  if (name === undefined || MEANINGFUL.has(name)) return false;
  skipValue(cursor);
  return !cursor.isLost;
}

function bytesOf(texts: readonly string[]): Words {
  return texts.map((text) => Buffer.from(text));
}

/** Skips one of the words and returns its position, or -1. `first` is the most likely one. */
function skipOneOf(cursor: JsonCursor, words: Words, first = 0): number {
  const { bytes, at } = cursor;
  let position = first;
  do {
    const end = afterWord(bytes, at, words[position] as Uint8Array);
    if (end >= 0) {
      cursor.at = end;
      return position;
    }
    position = position + 1 === words.length ? 0 : position + 1;
  } while (position !== first);
  return -1;
}
