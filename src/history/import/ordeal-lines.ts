// Ordeal's own `history.jsonl`, read by bytes. What is accepted, and what is said about the rest,
// is the same as in `readHistoryFile`, but for what other tools do in lines of this form: processes
// may have names, and times may go backwards or exceed 2^53.

import type { Json, JsonObject } from '../../base/json.ts';
import { checkSequence } from '../jsonl.ts';
import { isObject, opOfJson } from '../op-shape.ts';
import type { Place } from '../place.ts';
import { isRefusal } from '../refusal.ts';
import type { Op } from '../types.ts';
import { COMMON_FIELDS, type EventSink, RARE_FIELDS } from './event.ts';
import type { JsonCursor } from './json-cursor.ts';
import { type FieldValues, ObjectLines } from './object-lines.ts';
import { TransactionScanner } from './transaction-scanner.ts';
import { wideTimeOf } from './wide-times.ts';

/** Hands the events of Ordeal's history to `sink`. */
export class OrdealLines extends ObjectLines {
  readonly #sink: EventSink;
  readonly #transactions: TransactionScanner;
  #position = 0;

  constructor(sink: EventSink) {
    super([...COMMON_FIELDS, 'node'], RARE_FIELDS);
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

  protected override accept(values: FieldValues, line: number): boolean {
    const { 0: index, 1: time, 2: type, 3: process, 4: f, 5: key, 6: value, 7: node } = values;
    if (index !== this.#position || typeof time !== 'number' || time < 0) return false;
    if (type !== 'invoke' && type !== 'ok' && type !== 'fail' && type !== 'info') return false;
    if (typeof f !== 'string' || f === '') return false;
    if (key !== undefined && typeof key !== 'string') return false;
    const isClient = typeof process === 'number' && process >= 0 && process <= 0x7fffffff;
    if (!isClient && process !== 'nemesis') return false;
    this.#position++;
    const isRefused = isRefusal(type, undefined);
    this.#sink.push({
      type,
      process,
      f,
      key,
      value,
      error: undefined,
      node: typeof node === 'string' ? node : undefined,
      isRefused,
      time,
      index,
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
      node: op.node,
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
