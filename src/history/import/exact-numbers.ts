// Beyond 2^53 JSON.parse rounds, and two different numbers of a history could become one. A checker
// would then call a stale read fresh, so a whole number that a double does not hold is refused.

import type { Json } from '../../base/json.ts';
import { parseJsonLine } from '../jsonl.ts';
import { badInput, type Place, shortened } from '../place.ts';
import { withQuotedTimes } from './wide-times.ts';

const STRING = /"(?:[^"\\]|\\.)*"/g;
/**
 * A whole number of so many digits that it may have been rounded; not the fraction of another
 * number.
 */
const LONG_NUMBER = /(?<![\d.])-?\d{16,}(?![\d.eE])/g;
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
