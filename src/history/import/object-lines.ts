// Reads one JSON object per line straight from its bytes, for the `operations` and `ordeal`
// formats. All fields go through one short loop: for a file of 100,000 lines, V8 spends as much
// time on optimizing the reader as on running it.

import type { Json } from '../../base/json.ts';
import type { Place } from '../place.ts';
import type { JsonCursor } from './json-cursor.ts';
import type { LineReader } from './json-lines.ts';

const COMMA = 0x2c;
const COLON = 0x3a;
const NEWLINE = 0x0a;
const OBJECT_START = 0x7b;
const OBJECT_END = 0x7d;

/** The values of a line in the order of the field names; `undefined` for a missing field. */
export type FieldValues = readonly (Json | undefined)[];

export abstract class ObjectLines implements LineReader {
  /** With their quotes. */
  readonly #names: readonly Buffer[];
  readonly #values: (Json | undefined)[];
  /** For each field, the field that last followed it; finally the field that last came first. */
  readonly #successors: Uint8Array;

  /** A line with any other field is left to `read`. */
  constructor(names: readonly string[]) {
    this.#names = names.map((name) => Buffer.from(`"${name}"`));
    this.#values = names.map(() => undefined);
    this.#successors = new Uint8Array(names.length + 1);
  }

  scan(cursor: JsonCursor, line: number): boolean {
    return this.#scanFields(cursor) && this.accept(this.#values, line);
  }

  abstract read(json: Json, place: Place): void;

  /** Takes the line, or returns false, having done nothing, to leave it to `read`. */
  protected abstract accept(values: FieldValues, line: number): boolean;

  #scanFields(cursor: JsonCursor): boolean {
    const { bytes } = cursor;
    const names = this.#names;
    const values = this.#values;
    const successors = this.#successors;
    for (let field = 0; field < values.length; field++) values[field] = undefined;
    let previous = names.length;
    for (let opener = OBJECT_START; cursor.skip(opener); opener = COMMA) {
      let field = successors[previous] as number;
      cursor.next();
      if (!startsWith(bytes, cursor.at, names[field] as Buffer)) {
        field = this.#fieldAt(cursor);
        if (field < 0) return false;
        successors[previous] = field;
      }
      cursor.at += (names[field] as Buffer).length;
      if (!cursor.skip(COLON)) return false;
      values[field] = cursor.value();
      if (cursor.isLost) return false;
      previous = field;
    }
    return previous < names.length && cursor.skip(OBJECT_END) && cursor.skip(NEWLINE);
  }

  #fieldAt({ bytes, at }: JsonCursor): number {
    return this.#names.findIndex((name) => startsWith(bytes, at, name));
  }
}

function startsWith(bytes: Buffer, at: number, prefix: Buffer): boolean {
  for (let i = 0; i < prefix.length; i++) if (bytes[at + i] !== prefix[i]) return false;
  return true;
}
