// JSON.parse rounds to doubles, so two different numbers of a history could become one. A checker
// would then accept a stale read, so a number that loses digits is refused.

import { type Json, objectIn } from '../../base/json.ts';
import { parseJsonLine } from '../jsonl.ts';
import { badInput, type Place, shortened } from '../place.ts';
import { withQuotedTimes } from './wide-times.ts';

const STRING = /"(?:[^"\\]|\\.)*"/g;
/**
 * A whole number of so many digits that it may have been rounded; not the fraction of another
 * number.
 */
const LONG_NUMBER = /(?<![\d.])-?\d{16,}(?![\d.eE])/g;
const STRING_OR_NUMBER = new RegExp(`${STRING.source}|-?\\d[\\d.eE+-]*`, 'g');
/** A fraction or an exponent, with enough digits to be rounded or to underflow. */
const MAY_BE_ROUNDED = /\.(?:\d{8}|(?<=\d{8}\.))|\d{16}[eE]|[eE]-\d{3}/;
/** The fields of an operation that checkers compare. */
const COMPARED = ['key', 'value', 'arg', 'ret', 'position', 'link'];
/** A decimal with more trailing zeros keeps its exponent, which may be huge. */
const ZEROS_MAX = 308n;

/**
 * The JSON of one operation; its times beyond 2^53 are strings of digits. Throws `InputError` for
 * any other number that would be rounded.
 */
export function parseExactly(text: string, place: Place): Json {
  const json = parseJsonLine(text, place);
  const quoted = withQuotedTimes(text);
  checkExact(json, quoted, place);
  return quoted === text ? json : parseJsonLine(quoted, place);
}

/** Throws `InputError` when `json` is not exactly what its text says. */
export function checkExact(json: Json, text: string, place: Place): void {
  // Looking at the text is cheaper than walking every value, and nearly always enough.
  if (/\d{16}/.test(text)) {
    for (const [digits] of text.replace(STRING, '""').matchAll(LONG_NUMBER)) {
      if (isExact(digits)) continue;
      const hint = 'write such numbers as strings';
      throw badInput(place, `the integer ${shortened(digits)} cannot be represented exactly`, hint);
    }
  }
  if (/[eE][+-]?\d{2}/.test(text) && hasInfinity(json)) {
    throw badInput(place, 'a number is too large to represent');
  }
  if (MAY_BE_ROUNDED.test(text)) checkFractions(json, text, place);
}

/** Other fields, such as a latency, may be rounded. */
function checkFractions(json: Json, text: string, place: Place): void {
  const marked = text.replace(STRING_OR_NUMBER, (token) =>
    token.startsWith('"') || canonicalDecimal(token) === canonicalDecimal(String(Number(token)))
      ? token
      : `"${token}"`,
  );
  if (marked === text) return;
  const compared = (op: Json): Json =>
    Array.isArray(op) ? op : COMPARED.map((field) => objectIn(op)[field] ?? null);
  const rounded = firstQuoted(compared(json), compared(parseJsonLine(marked, place)));
  if (rounded === undefined) return;
  const hint = 'write such numbers as strings, or with at most 15 significant digits';
  throw badInput(place, `the number ${shortened(rounded)} cannot be represented exactly`, hint);
}

/** The first string of `marked` that is a number in `json`. */
function firstQuoted(json: Json, marked: Json): string | undefined {
  if (typeof json === 'number' && typeof marked === 'string') return marked;
  if (typeof json !== 'object' || json === null) return undefined;
  const items = Object.values(marked as object);
  return Object.values(json)
    .map((item, at) => firstQuoted(item, items[at]))
    .find(Boolean);
}

/** True when a double holds the whole number with these digits. */
export function isExact(digits: string): boolean {
  return String(Number(digits)) === digits;
}

/**
 * An arbitrary-precision decimal such as `-1.50e3`. It is text where a double would round it. Equal
 * values give equal results, whatever their scale.
 */
export function decimalOf(text: string): number | string {
  const exact = canonicalDecimal(text);
  const value = Number(exact);
  if (!exact.includes('e')) return isExact(exact) ? value : exact;
  return Number.isFinite(value) && canonicalDecimal(String(value)) === exact ? value : exact;
}

/** The digits of an integer; otherwise the significant digits and an exponent, as in `15e-1`. */
function canonicalDecimal(text: string): string {
  const [mantissa = '', power = '0'] = text.split(/e/i);
  const [whole = '', fraction = ''] = mantissa.split('.');
  const digits = (whole + fraction).replace(/^[+-]?0*/, '');
  if (digits === '') return '0';
  let end = digits.length;
  while (digits[end - 1] === '0') end--;
  const exponent = BigInt(power) + BigInt(digits.length - end - fraction.length);
  const suffix =
    exponent >= 0n && exponent <= ZEROS_MAX ? '0'.repeat(Number(exponent)) : `e${exponent}`;
  return `${text.startsWith('-') ? '-' : ''}${digits.slice(0, end)}${suffix}`;
}

function hasInfinity(json: Json): boolean {
  if (typeof json === 'number') return !Number.isFinite(json);
  if (typeof json !== 'object' || json === null) return false;
  return Object.values(json).some(hasInfinity);
}
