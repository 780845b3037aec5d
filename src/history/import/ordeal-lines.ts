// Ordeal's own `history.jsonl`, read by bytes. What is accepted, and what is said about the rest,
// is the same as in `readHistoryFile`, but for what other tools do in lines of this form: processes
// may have names, and times may go backwards or exceed 2^53.

import type { Json, JsonObject } from '../../base/json.ts';
import { checkSequence } from '../jsonl.ts';
import { isObject, opOfJson } from '../op-shape.ts';
import type { Place } from '../place.ts';
import { isRefusal } from '../refusal.ts';
import type { Op, OpType } from '../types.ts';
import type { EventSink } from './event.ts';
import type { JsonCursor } from './json-cursor.ts';
import { ObjectLines } from './object-lines.ts';
import { TransactionScanner } from './transaction-scanner.ts';
import { wideTimeOf } from './wide-times.ts';

const INDEX = Buffer.from('index');
const TIME = Buffer.from('time');
const TYPE = Buffer.from('type');
const PROCESS = Buffer.from('process');
const FUNCTION = Buffer.from('f');
const KEY = Buffer.from('key');
const VALUE = Buffer.from('value');

const NEMESIS = Buffer.from('nemesis');
const TYPES: readonly (readonly [Uint8Array, OpType])[] = [
  [Buffer.from('invoke'), 'invoke'],
  [Buffer.from('ok'), 'ok'],
  [Buffer.from('fail'), 'fail'],
  [Buffer.from('info'), 'info'],
];

const QUOTE = 0x22;

/** Hands the events of Ordeal's history to `sink`. */
export class OrdealLines extends ObjectLines {
  readonly #sink: EventSink;
  readonly #transactions: TransactionScanner;
  #position = 0;
  // The fields of the line that is being scanned. -1 marks a number that has not been seen.
  #index = -1;
  #time = -1;
  #type: OpType | undefined;
  #process = -1;
  #isNemesis = false;
  #function: string | undefined;
  #key: string | undefined;
  #value: Json | undefined;

  constructor(sink: EventSink) {
    super();
    this.#sink = sink;
    this.#transactions = new TransactionScanner('json', sink);
  }

  override scan(cursor: JsonCursor, line: number): boolean {
    if (!this.#transactions.readLine(cursor, line, this.#position)) return super.scan(cursor, line);
    this.#position++;
    return true;
  }

  override read(json: Json, place: Place): void {
    const name = isObject(json) ? json['process'] : undefined;
    const hasName = typeof name === 'string' && name !== '' && name !== 'nemesis';
    const wideTime = isObject(json) ? wideTimeOf(json['time']) : undefined;
    let plain = json;
    if (hasName) plain = { ...(plain as JsonObject), process: 0 };
    if (wideTime !== undefined) plain = { ...(plain as JsonObject), time: 0 };
    const op = opOfJson(plain, place);
    // Of the two, only the index must follow: the order of the lines is the order of time.
    checkSequence(op, this.#position, 0, place);
    this.#push(op, hasName ? name : op.process, wideTime, place.line);
  }

  protected override forget(): void {
    this.#index = this.#time = this.#process = -1;
    this.#isNemesis = false;
    this.#type = this.#function = this.#key = this.#value = undefined;
  }

  protected override field(cursor: JsonCursor): void {
    const isTime = cursor.stringIs(TIME);
    if (isTime || cursor.stringIs(INDEX)) {
      cursor.expect(0x3a);
      cursor.next();
      const number = cursor.wholeNumber();
      if (isTime) this.#time = number;
      else this.#index = number;
    } else if (cursor.stringIs(TYPE)) {
      cursor.expect(0x3a);
      this.#scanType(cursor);
    } else if (cursor.stringIs(PROCESS)) {
      cursor.expect(0x3a);
      this.#scanProcess(cursor);
    } else if (cursor.stringIs(FUNCTION)) {
      cursor.expect(0x3a);
      this.#function = this.#text(cursor);
    } else if (cursor.stringIs(KEY)) {
      cursor.expect(0x3a);
      this.#key = this.#text(cursor);
    } else if (cursor.stringIs(VALUE)) {
      cursor.expect(0x3a);
      this.#value = cursor.value();
    } else {
      // An error, which is rare, or a field of a later version.
      cursor.isLost = true;
    }
  }

  #scanType(cursor: JsonCursor): void {
    cursor.next();
    cursor.skipString();
    if (cursor.isLost) return;
    for (const [bytes, type] of TYPES) {
      if (cursor.stringIs(bytes)) {
        this.#type = type;
        return;
      }
    }
    cursor.isLost = true;
  }

  #scanProcess(cursor: JsonCursor): void {
    this.#isNemesis = cursor.next() === QUOTE;
    if (!this.#isNemesis) {
      this.#process = cursor.wholeNumber();
      return;
    }
    cursor.skipString();
    if (!cursor.isLost && !cursor.stringIs(NEMESIS)) cursor.isLost = true;
  }

  #text(cursor: JsonCursor): string {
    cursor.next();
    return cursor.text();
  }

  protected override accept(line: number): boolean {
    if (this.#index !== this.#position || this.#time < 0) return false;
    if (this.#type === undefined || this.#function === undefined || this.#function === '') {
      return false;
    }
    if (!this.#isNemesis && (this.#process < 0 || this.#process > 0x7fffffff)) return false;
    this.#position++;
    this.#sink.push({
      type: this.#type,
      process: this.#isNemesis ? 'nemesis' : this.#process,
      f: this.#function,
      key: this.#key,
      value: this.#value,
      error: undefined,
      isRefused: isRefusal(this.#type, undefined),
      time: this.#time,
      index: this.#index,
      line,
    });
    return true;
  }

  #push(op: Op, process: number | string, wideTime: bigint | undefined, line: number): void {
    this.#position++;
    this.#sink.push({
      type: op.type,
      process,
      f: op.f,
      key: op.key,
      value: op.value,
      error: op.error,
      isRefused: isRefusal(op.type, op.error),
      time: op.time,
      wideTime,
      index: op.index,
      line,
      ...(op.position === undefined ? {} : { position: op.position }),
      ...(op.link === undefined ? {} : { link: op.link }),
      ...(op.final === true ? { final: true } : {}),
    });
  }
}
