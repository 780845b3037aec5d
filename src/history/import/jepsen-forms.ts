// Jepsen's histories as files: EDN or JSON, one map after another or in one list.

import type { Json, JsonObject } from '../../base/json.ts';
import { badInput, type Place } from '../place.ts';
import { OBJECT_START } from './ascii.ts';
import { EdnError, parseEdn } from './edn.ts';
import { COMMON_FIELDS, type EventSink, RARE_FIELDS } from './event.ts';
import { ExactNumbers } from './exact-numbers.ts';
import { eventOfJepsen, isReadOfJepsen } from './jepsen-op.ts';
import type { JsonCursor } from './json-cursor.ts';
import { type FieldValues, ObjectLines } from './object-lines.ts';
import { TransactionScanner } from './transaction-scanner.ts';

/** Given the text of one operation in EDN, pushes its event. */
export function ednReader(file: string, sink: EventSink): (text: string, line: number) => void {
  return (text, line) => {
    for (const form of ednForms(text, { file, line })) {
      sink.push(eventOfJepsen(form, { file, line }));
    }
  };
}

/** Given the text of one operation in JSON, pushes its event. */
export function jsonReader(file: string, sink: EventSink): (text: string, line: number) => void {
  const numbers = new ExactNumbers();
  return (text, line) => {
    const place = { file, line };
    sink.push(eventOfJepsen(numbers.parse(text, place), place));
  };
}

/** One operation in JSON on each line. */
export class JepsenJsonLines extends ObjectLines {
  readonly #file: string;
  readonly #sink: EventSink;
  readonly #transactions: TransactionScanner;

  constructor(file: string, sink: EventSink) {
    super([...COMMON_FIELDS, ...RARE_FIELDS, 'node']);
    this.#file = file;
    this.#sink = sink;
    this.#transactions = new TransactionScanner('json', sink);
  }

  override scan(cursor: JsonCursor, line: number): boolean {
    if (cursor.next() !== OBJECT_START) return false;
    return this.#transactions.readLine(cursor, line) || super.scan(cursor, line);
  }

  protected override accept(values: FieldValues, line: number): boolean {
    const { 0: index, 1: time, 2: type, 3: process, 4: f, 5: key, 6: value } = values;
    if (type !== 'invoke' && type !== 'ok' && type !== 'fail' && type !== 'info') return false;
    // An extra field may be the process under another name, which is an error.
    if (this.hasExtraFields && (process === undefined || process === null)) return false;
    const { 7: error, 8: position, 9: link, 10: final, 11: isFinal, 12: node } = values;
    const map = {
      index,
      time,
      type,
      process,
      f,
      key,
      value,
      error,
      position,
      link,
      final,
      'final?': isFinal,
      node,
    };
    this.read(map as JsonObject, { file: this.#file, line });
    return true;
  }

  override read(json: Json, place: Place): void {
    this.#sink.push(eventOfJepsen(json, place));
  }
}

/**
 * All forms in `text`, which starts at `place`. Throws `InputError` with the line of the mistake.
 */
export function ednForms(text: string, place: Place): Json[] {
  try {
    return parseEdn(text, isReadOfJepsen);
  } catch (cause) {
    if (!(cause instanceof EdnError)) throw cause;
    const line = place.line + text.slice(0, cause.at).split('\n').length - 1;
    throw badInput({ file: place.file, line }, `not EDN: ${cause.message}`, undefined, cause);
  }
}
