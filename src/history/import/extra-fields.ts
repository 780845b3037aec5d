// Skips the fields of a JSON object that a format ignores, without building their values. Whatever
// `ExactNumbers` would refuse sets `cursor.isLost`, so that the general reader reports the error.

import { isUtf8 } from 'node:buffer';
import {
  BACKSLASH,
  CAPITAL_E,
  COLON,
  COMMA,
  DASH,
  DOT,
  LETTER_E,
  LETTER_U,
  LIST_END,
  LIST_START,
  NINE,
  OBJECT_END,
  OBJECT_START,
  PLUS,
  QUOTE,
  SPACE,
  ZERO,
} from './ascii.ts';
import { isExact } from './exact-numbers.ts';
import { DEPTH_MAX, type JsonCursor } from './json-cursor.ts';

const SHORT_ESCAPES: ReadonlySet<number | undefined> = new Set(Buffer.from('"\\/bfnrt'));
const HEX_DIGITS: ReadonlySet<number | undefined> = new Set(Buffer.from('0123456789abcdefABCDEF'));

/** Reads any field name, and the colon after it. */
export function scanName(cursor: JsonCursor): string | undefined {
  if (cursor.isLost || cursor.next() !== QUOTE) return undefined;
  const { bytes, at } = cursor;
  let name = cursor.text();
  if (cursor.isLost) {
    const end = afterString(bytes, at);
    if (end < 0) return undefined;
    name = JSON.parse(bytes.toString('utf8', at, end)) as string;
    cursor.at = end;
    cursor.isLost = false;
  }
  return cursor.skip(COLON) ? name : undefined;
}

export function skipValue(cursor: JsonCursor, depth = 0): void {
  const byte = cursor.next();
  if (byte === LIST_START) skipItems(cursor, LIST_END, depth + 1);
  else if (byte === OBJECT_START) skipItems(cursor, OBJECT_END, depth + 1);
  else if (byte > NINE) cursor.word(byte);
  else {
    const { bytes, at } = cursor;
    const end = byte === QUOTE ? afterString(bytes, at) : afterNumber(bytes, at);
    if (end < 0) cursor.isLost = true;
    else cursor.at = end;
  }
}

function skipItems(cursor: JsonCursor, closer: number, depth: number): void {
  cursor.at++;
  if (depth > DEPTH_MAX) cursor.isLost = true;
  if (cursor.isLost || cursor.skip(closer)) return;
  do {
    if (closer === OBJECT_END) {
      if (cursor.next() !== QUOTE) cursor.isLost = true;
      skipValue(cursor, depth);
      cursor.expect(COLON);
    }
    skipValue(cursor, depth);
  } while (!cursor.isLost && cursor.skip(COMMA));
  cursor.expect(closer);
}

/** The position after the string whose opening quote is at `start`, or -1. */
function afterString(bytes: Buffer, start: number): number {
  let bits = 0;
  let at = start + 1;
  for (let byte = bytes[at] as number; byte !== QUOTE; byte = bytes[at] as number) {
    bits |= byte;
    at = byte === BACKSLASH ? afterEscape(bytes, at) : at + 1;
    if (byte < SPACE || at < 0) return -1;
  }
  return bits < 0x80 || isUtf8(bytes.subarray(start, at)) ? at + 1 : -1;
}

function afterEscape(bytes: Buffer, start: number): number {
  if (bytes[start + 1] !== LETTER_U) return SHORT_ESCAPES.has(bytes[start + 1]) ? start + 2 : -1;
  for (let at = start + 2; at < start + 6; at++) if (!HEX_DIGITS.has(bytes[at])) return -1;
  return start + 6;
}

function afterNumber(bytes: Buffer, start: number): number {
  const first = bytes[start] === DASH ? start + 1 : start;
  const point = bytes[first] === ZERO ? first + 1 : afterDigits(bytes, first);
  const end = point >= 0 && bytes[point] === DOT ? afterDigits(bytes, point + 1) : point;
  if (end < 0) return -1;
  if (bytes[end] === LETTER_E || bytes[end] === CAPITAL_E) return afterExponent(bytes, start, end);
  // Below 9e15, which includes Unix microseconds, every integer is exact.
  if (point - first < (bytes[first] === NINE ? 16 : 17)) return end;
  return isExact(bytes.toString('latin1', start, end)) ? end : -1;
}

/** The position after the number from `start` whose `e` is at `letter`, or -1. */
function afterExponent(bytes: Buffer, start: number, letter: number): number {
  const sign = bytes[letter + 1];
  const first = sign === PLUS || sign === DASH ? letter + 2 : letter + 1;
  const end = afterDigits(bytes, first);
  if (end < 0 || end - first > 3) return -1;
  return Number.isFinite(Number(bytes.toString('latin1', start, end))) ? end : -1;
}

/** The position after one or more digits, or -1. */
function afterDigits(bytes: Buffer, start: number): number {
  let at = start;
  while ((bytes[at] as number) >= ZERO && (bytes[at] as number) <= NINE) at++;
  return at === start ? -1 : at;
}
