// Reads one JSON object per line straight from its bytes. All fields go through one short loop: for
// a file of 100,000 lines, V8 spends as much time on optimizing the reader as on running it.

import type { Json } from '../../base/json.ts';
import type { Place } from '../place.ts';
import { COMMA, NEWLINE, OBJECT_END, OBJECT_START } from './ascii.ts';
import { scanName, skipValue } from './extra-fields.ts';
import type { JsonCursor } from './json-cursor.ts';
import type { LineReader } from './json-lines.ts';

// These limit the cache of labels. A label that is not cached is parsed each time.
const FIELDS_MAX = 256;
const FOLLOWERS_MAX = 16;
const LABEL_BYTES_MAX = 256;

const EXTRA = -1;
const DECLINED = -2;

interface Field {
  /** The position of the field's value, or EXTRA or DECLINED. */
  readonly slot: number;
  /** The labels that have followed this field, as a linked list. */
  follower: Label | undefined;
  followerCount: number;
}

/** The text before a value, such as `,"key":`, as 32-bit words. The tail may overlap the others. */
interface Label {
  readonly field: Field;
  readonly length: number;
  readonly head: number;
  readonly middle: Int32Array;
  readonly tail: number;
  readonly alternative: Label | undefined;
}

/** The values of a line in the order of the field names; `undefined` for a missing field. */
export type FieldValues = readonly (Json | undefined)[];

export abstract class ObjectLines implements LineReader {
  readonly #fields = new Map<string, Field>();
  readonly #lineStart = newField(EXTRA);
  /** Stands for all extra fields beyond FIELDS_MAX. */
  readonly #overflow = newField(EXTRA);
  readonly #values: (Json | undefined)[];
  /** Whether a field of the current line was skipped. */
  protected hasExtraFields = false;
  #bytes: Buffer | undefined;
  #view: DataView = new DataView(new ArrayBuffer(0));

  /** A line with a `declined` field is left to `read`. Fields in neither list are skipped. */
  constructor(names: readonly string[], declined: readonly string[] = []) {
    this.#values = names.map(() => undefined);
    for (const [slot, name] of names.entries()) this.#fields.set(name, newField(slot));
    for (const name of declined) this.#fields.set(name, newField(DECLINED));
  }

  scan(cursor: JsonCursor, line: number): boolean {
    const { bytes } = cursor;
    if (bytes !== this.#bytes) {
      this.#bytes = bytes;
      this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    }
    return this.#scanFields(cursor) && this.accept(this.#values, line);
  }

  abstract read(json: Json, place: Place): void;

  /** Takes the line, or returns false, having done nothing, to leave it to `read`. */
  protected abstract accept(values: FieldValues, line: number): boolean;

  #scanFields(cursor: JsonCursor): boolean {
    const values = this.#values;
    for (let slot = 0; slot < values.length; slot++) values[slot] = undefined;
    this.hasExtraFields = false;
    let previous = this.#lineStart;
    let label = previous.follower;
    for (;;) {
      if (label !== undefined && !skipLabel(label, this.#view, cursor)) {
        label = label.alternative;
        continue;
      }
      const field = label === undefined ? this.#parseLabel(cursor, previous) : label.field;
      if (field === undefined || field.slot === DECLINED) return false;
      if (field.slot === EXTRA) {
        skipValue(cursor);
        this.hasExtraFields = true;
      } else values[field.slot] = cursor.value();
      if (cursor.isLost) return false;
      if (cursor.skip(OBJECT_END)) return cursor.skip(NEWLINE);
      previous = field;
      label = field.follower;
    }
  }

  /** Moves past the label at the cursor, and caches it if there is room. */
  #parseLabel(cursor: JsonCursor, previous: Field): Field | undefined {
    const { bytes, at } = cursor;
    cursor.expect(previous === this.#lineStart ? OBJECT_START : COMMA);
    const name = scanName(cursor);
    if (name === undefined) return undefined;
    const fields = this.#fields;
    if (fields.size < FIELDS_MAX && !fields.has(name)) fields.set(name, newField(EXTRA));
    const field = fields.get(name) ?? this.#overflow;
    if (previous.followerCount < FOLLOWERS_MAX && cursor.at - at <= LABEL_BYTES_MAX) {
      previous.follower = labelOf(bytes.subarray(at, cursor.at), field, previous.follower);
      previous.followerCount++;
    }
    return field;
  }
}

function newField(slot: number): Field {
  return { slot, follower: undefined, followerCount: 0 };
}

/** The shortest text, `,"":`, is one word. */
function labelOf(text: Buffer, field: Field, alternative: Label | undefined): Label {
  const { length } = text;
  const middle = new Int32Array(Math.max(0, Math.ceil(length / 4) - 2));
  for (let word = 0; word < middle.length; word++) middle[word] = text.readInt32LE(4 + 4 * word);
  const [head, tail] = [text.readInt32LE(0), text.readInt32LE(length - 4)];
  return { field, length, head, middle, tail, alternative };
}

/** Moves past the label if it is at the cursor, and returns whether it was. */
function skipLabel(label: Label, view: DataView, cursor: JsonCursor): boolean {
  const { at, bytes } = cursor;
  const end = at + label.length;
  if (end > bytes.length || view.getInt32(at, true) !== label.head) return false;
  for (let word = 0, from = at + 4; from < end - 4; word++, from += 4) {
    if (view.getInt32(from, true) !== label.middle[word]) return false;
  }
  if (view.getInt32(end - 4, true) !== label.tail) return false;
  cursor.at = end;
  return true;
}
