// JSON.parse rounds to doubles, so two different numbers of a history could become one. A checker
// would then accept a stale read, so such a file is refused.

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
/** A fraction or an exponent, with enough digits to be rounded or to underflow, or a long integer. */
const MAY_BE_ROUNDED = /\.(?:\d{8}|(?<=\d{8}\.))|\d{16}|[eE]-\d{3}/;
const HAS_FRACTION = /\d[.eE]/;
/** The byte scanners read the integers below this, so `ExactNumbers` may never see them. */
const SCANNED_MAX = 1e15;
/** The fields of an operation that checkers compare. */
const COMPARED = ['key', 'value', 'arg', 'ret', 'position', 'link'];
/** A decimal with more trailing zeros keeps its exponent, which may be huge. */
const ZEROS_MAX = 308n;

const HINT = 'write such numbers as strings';

/** Checks the numbers of one JSON file. Its methods throw `InputError`. */
export class ExactNumbers {
  /** The first spelling of each double so far; null for the shortest one, which is the usual case. */
  readonly #spellings = new Map<number, string | null>();
  readonly #fields: readonly string[];

  /** Fractions outside `fields`, such as a latency, may be rounded. */
  constructor(fields: readonly string[] = COMPARED) {
    this.#fields = fields;
  }

  /** The JSON of one operation; its times beyond 2^53 are strings of digits. */
  parse(text: string, place: Place): Json {
    const json = parseJsonLine(text, place);
    const quoted = withQuotedTimes(text);
    this.check(json, quoted, place);
    return quoted === text ? json : parseJsonLine(quoted, place);
  }

  check(json: Json, text: string, place: Place): void {
    // Searching the text is cheaper than walking every value, and nearly always enough.
    if (/\d{16}/.test(text)) checkIntegers(text, place);
    if (/[eE][+-]?\d{2}/.test(text) && hasInfinity(json)) {
      throw badInput(place, 'a number is too large to represent');
    }
    const mayBeRounded = MAY_BE_ROUNDED.test(text);
    if (!mayBeRounded && !HAS_FRACTION.test(text)) return;
    const marked = mayBeRounded ? text.replace(STRING_OR_NUMBER, quotedUnlessShortest) : text;
    const spelled = marked === text ? json : parseJsonLine(marked, place);
    if (Array.isArray(json)) this.#walk(json, spelled, place);
    else
      for (const field of this.#fields)
        this.#walk(objectIn(json)[field], objectIn(spelled)[field], place);
  }

  /** `spelled` is `json` with a string for each number that is not in its shortest form. */
  #walk(json: Json | undefined, spelled: Json | undefined, place: Place): void {
    if (typeof json === 'number')
      this.#add(json, typeof spelled === 'string' ? spelled : null, place);
    if (typeof json !== 'object' || json === null) return;
    const items = Object.values(spelled as object);
    for (const [at, item] of Object.values(json).entries()) this.#walk(item, items[at], place);
  }

  #add(value: number, spelling: string | null, place: Place): void {
    const isScanned = Number.isInteger(value) && Math.abs(value) < SCANNED_MAX;
    const first = isScanned ? null : this.#spellings.get(value);
    if (first === undefined) this.#spellings.set(value, spelling);
    if (first === undefined || first === spelling) return;
    const [one, other] = [spelling ?? String(value), first ?? String(value)];
    if (canonicalDecimal(one) === canonicalDecimal(other)) return;
    const text = `the numbers ${shortened(one)} and ${shortened(other)} become the same double`;
    throw badInput(place, text, `print all numbers in one format, or ${HINT}`);
  }
}

/** Checkers compute with integers, so none may be rounded. C prints all digits of a large double. */
function checkIntegers(text: string, place: Place): void {
  for (const [digits] of text.replace(STRING, '""').matchAll(LONG_NUMBER)) {
    const value = Number(digits);
    if (isExact(digits) || (Number.isFinite(value) && BigInt(value) === BigInt(digits))) continue;
    throw badInput(place, `the integer ${shortened(digits)} cannot be represented exactly`, HINT);
  }
}

function quotedUnlessShortest(token: string): string {
  if (token.startsWith('"') || isExact(token)) return token;
  return canonicalDecimal(token) === canonicalDecimal(String(Number(token))) ? token : `"${token}"`;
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
