// Reads one JSON object per line straight from its bytes, for the `operations` and `ordeal`
// formats. All fields go through one short loop: for a file of 100,000 lines, V8 spends as much
// time on optimizing the reader as on running it.

import type { Json } from '../../base/json.ts';
import type { Place } from '../place.ts';
import type { JsonCursor } from './json-cursor.ts';
import type { LineReader } from './json-lines.ts';

const NEWLINE = 0x0a;
const OBJECT_END = 0x7d;
/** Three words of four bytes, which is enough for `, "process":`. */
const LABEL_BYTES_MAX = 12;
const LABELS_MAX = 256;

/** The text before a value, such as `,"key":`, as three 32-bit words that may overlap. */
interface Label {
  /** -1 for an unknown field. */
  readonly field: number;
  readonly length: number;
  readonly middleOffset: number;
  readonly head: number;
  readonly middle: number;
  readonly tail: number;
  /** Another label that has followed the same field. */
  readonly alternative: Label | undefined;
}

/** The values of a line in the order of the field names; `undefined` for a missing field. */
export type FieldValues = readonly (Json | undefined)[];

export abstract class ObjectLines implements LineReader {
  readonly #names: readonly string[];
  readonly #values: (Json | undefined)[];
  /** The labels that have followed each field, and finally those that have started a line. */
  readonly #labels: (Label | undefined)[];
  #labelCount = 0;
  #bytes: Buffer | undefined;
  #view: DataView = new DataView(new ArrayBuffer(0));

  /** A line with any other field is left to `read`. */
  constructor(names: readonly string[]) {
    this.#names = names;
    this.#values = names.map(() => undefined);
    this.#labels = Array.from({ length: names.length + 1 });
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
    for (let field = 0; field < values.length; field++) values[field] = undefined;
    let previous = values.length;
    let label = this.#labels[previous];
    for (;;) {
      if (label !== undefined && !isAt(label, this.#view, cursor)) {
        label = label.alternative;
        continue;
      }
      label ??= this.#learn(cursor, previous);
      if (label === undefined || label.field < 0) return false;
      cursor.at += label.length;
      previous = label.field;
      values[previous] = cursor.value();
      if (cursor.isLost) return false;
      if (cursor.skip(OBJECT_END)) return cursor.skip(NEWLINE);
      label = this.#labels[previous];
    }
  }

  /** Parses the label at the cursor, and remembers it if its words cover it. */
  #learn({ bytes, at }: JsonCursor, previous: number): Label | undefined {
    if (this.#labelCount === LABELS_MAX) return undefined;
    const text = bytes.toString('latin1', at, at + 4 * LABEL_BYTES_MAX);
    const [whole = '', opener, name = ''] =
      /^[ \t\r]*([{,])[ \t\r]*"(\w+)"[ \t\r]*:/.exec(text) ?? [];
    if (opener !== (previous === this.#names.length ? '{' : ',')) return undefined;
    const { length } = whole;
    const middleOffset = Math.min(4, length - 4);
    const label: Label = {
      field: this.#names.indexOf(name),
      length,
      middleOffset,
      head: bytes.readInt32LE(at),
      middle: bytes.readInt32LE(at + middleOffset),
      tail: bytes.readInt32LE(at + length - 4),
      alternative: this.#labels[previous],
    };
    if (length <= LABEL_BYTES_MAX) {
      this.#labels[previous] = label;
      this.#labelCount++;
    }
    return label;
  }
}

function isAt(label: Label, view: DataView, { at, bytes }: JsonCursor): boolean {
  return (
    at + label.length <= bytes.length &&
    view.getInt32(at, true) === label.head &&
    view.getInt32(at + label.middleOffset, true) === label.middle &&
    view.getInt32(at + label.length - 4, true) === label.tail
  );
}
