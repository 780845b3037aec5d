// Reads a list of micro-operations, in JSON or EDN, from its bytes into packed transactions. Most
// bytes of a transaction history pass through this loop, so it keeps its position in a local.

import type { Json } from '../../base/json.ts';
import { APPEND_NAME, READ_NAME, WRITE_NAME } from '../packed/micro-op-layout.ts';
import type { PackedTransactions } from '../packed/packed-transactions.ts';
import {
  COLON,
  COMMA,
  LETTER_N,
  LETTER_R,
  LETTER_W,
  LIST_END,
  LIST_START,
  QUOTE,
  SPACE,
  ZERO,
} from './ascii.ts';
import type { JsonCursor } from './json-cursor.ts';

const APPEND = Buffer.from('append');
const NULL = Buffer.from('null');
const NIL = Buffer.from('nil');

/** Reused for every list that is read. */
const elements: Json[] = [];

/**
 * Begins a transaction with the list at the cursor, and moves past it. Returns false for anything
 * but `[name key value]` items made of integers, plain strings, null and flat lists of those.
 */
export function scanMicroOps(
  cursor: JsonCursor,
  isEdn: boolean,
  into: PackedTransactions,
): boolean {
  const { bytes } = cursor;
  const { codes } = into;
  if (bytes[cursor.at] !== LIST_START) return false;
  into.begin();
  for (let at = cursor.at + 1; at >= 0; at = afterSeparator(bytes, at, isEdn)) {
    if (bytes[at++] !== LIST_START || bytes[at++] !== (isEdn ? COLON : QUOTE)) return false;
    const letter = bytes[at];
    const name = letter === LETTER_R ? READ_NAME : letter === LETTER_W ? WRITE_NAME : APPEND_NAME;
    at = name === APPEND_NAME ? afterWord(bytes, at, APPEND) : at + 1;
    if (at < 0 || (!isEdn && bytes[at++] !== QUOTE)) return false;
    at = afterSeparator(bytes, at, isEdn);
    if (at < 0) return false;
    const key = codes.code(scanScalar(cursor, at, isEdn));
    at = afterSeparator(bytes, cursor.at, isEdn);
    if (at < 0) return false;
    if (name === READ_NAME && bytes[at] === LIST_START) {
      const length = scanElements(cursor, at + 1, isEdn);
      if (length < 0 || cursor.isLost) return false;
      into.addListRead(key, elements, length);
    } else into.add(name, key, codes.code(scanScalar(cursor, at, isEdn)));
    at = cursor.at;
    if (cursor.isLost || bytes[at++] !== LIST_END) return false;
    if (bytes[at] === LIST_END) {
      cursor.at = at + 1;
      return true;
    }
  }
  return false;
}

/** The position after a comma (in EDN, or a space) and one optional space; otherwise -1. */
export function afterSeparator(bytes: Buffer, at: number, isEdn: boolean): number {
  const byte = bytes[at];
  if (byte !== COMMA && (byte !== SPACE || !isEdn)) return -1;
  return bytes[at + 1] === SPACE ? at + 2 : at + 1;
}

/** The position after `word`, or -1 if it is not at `at`. */
export function afterWord(bytes: Buffer, at: number, word: Uint8Array): number {
  const { length } = word;
  for (let i = 0; i < length; i++) if (bytes[at + i] !== word[i]) return -1;
  return at + length;
}

/** Reads the rest of a list into `elements`. Returns its length, or -1. */
function scanElements(cursor: JsonCursor, start: number, isEdn: boolean): number {
  const { bytes } = cursor;
  let length = 0;
  cursor.at = start;
  if (bytes[start] !== LIST_END) {
    for (let at = start; at >= 0; at = afterSeparator(bytes, cursor.at, isEdn)) {
      elements[length++] = scanScalar(cursor, at, isEdn);
    }
  }
  return bytes[cursor.at++] === LIST_END ? length : -1;
}

/** The caller requires a separator or a bracket next, so `1.5`, `1N` and `nil?` are declined. */
function scanScalar(cursor: JsonCursor, start: number, isEdn: boolean): Json {
  const { bytes } = cursor;
  let number = (bytes[start] as number) - ZERO;
  if (number < 1 || number > 9) return scanOtherScalar(cursor, start, isEdn);
  let at = start;
  for (;;) {
    const digit = (bytes[++at] as number) - ZERO;
    if (digit < 0 || digit > 9) break;
    number = (number * 10 + digit) | 0;
  }
  cursor.at = at;
  // Nine digits always fit in 32 bits.
  return at - start > 9 ? scanOtherScalar(cursor, start, isEdn) : number;
}

function scanOtherScalar(cursor: JsonCursor, start: number, isEdn: boolean): Json {
  const byte = cursor.bytes[start];
  cursor.at = start;
  if (byte !== LETTER_N) return byte === QUOTE ? cursor.text() : cursor.wholeNumber();
  const end = afterWord(cursor.bytes, start, isEdn ? NIL : NULL);
  if (end < 0) cursor.isLost = true;
  else cursor.at = end;
  return null;
}
