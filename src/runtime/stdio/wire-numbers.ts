// Keeps the numbers in the messages of Maelstrom programs as they were written. JSON.parse rounds
// integers above 2^53 and turns `1.0` into `1`, so such a number is parsed as a string: a NUL, then
// its text. A string that already starts with a NUL gets a second one, so the two cannot be confused.

import { canonicalJson, type Json } from '../../base/json.ts';

const STRING = String.raw`"[^"\\]*(?:\\.[^"\\]*)*"`;
const STRINGS = new RegExp(STRING, 'g');
const STRINGS_AND_NUMBERS = new RegExp(String.raw`${STRING}|-?\d[\d.eE+-]*`, 'g');
/** Matches every line with a number that JSON.parse would change, and few others. */
const FRAGILE_NUMBER = /[:,[]\s*(?:-0|-?\d+[.eE]|-?\d{16})/;
/** The only way to write a NUL in JSON. */
const NUL = String.raw`\u0000`;
const MARK = `"${NUL}`;
const INTEGER = /^-?\d+$/;

/** False where JSON.parse and JSON.stringify keep every number of a line, as they usually do. */
export function mayLoseNumbers(line: string): boolean {
  return FRAGILE_NUMBER.test(line);
}

/** Parses a line of valid JSON so that `stringifyVerbatim` writes the same numbers again. */
export function parseVerbatim(line: string): unknown {
  if (!mayLoseNumbers(line) && !line.includes(MARK)) return JSON.parse(line);
  const marked = line.replace(STRINGS_AND_NUMBERS, (token) => {
    if (token.startsWith(MARK)) return MARK + token.slice(1);
    return token.startsWith('"') || survives(token) ? token : `${MARK}${token}"`;
  });
  return JSON.parse(marked);
}

/** The JSON text of a value whose parts come from `parseVerbatim`. */
export function stringifyVerbatim(value: object | Json): string {
  return unmarked(JSON.stringify(value), (number) => number);
}

/**
 * The same text for values from `parseVerbatim` that are equal in Maelstrom: the order of a map's
 * keys does not matter, and `1.0` equals `1.00` but not the integer `1`.
 */
export function comparableText(value: Json): string {
  return unmarked(canonicalJson(value), (number) => {
    if (INTEGER.test(number)) return String(BigInt(number));
    const shortest = String(Number(number));
    return INTEGER.test(shortest) ? `${shortest}.0` : shortest;
  });
}

/** Parses a line of valid JSON; an integer that would be rounded becomes a string of its digits. */
export function parseWithoutRounding(line: string): unknown {
  const quoted = line.replace(STRINGS_AND_NUMBERS, (token) =>
    token.length > 15 && INTEGER.test(token) && !survives(token) ? `"${token}"` : token,
  );
  return JSON.parse(quoted);
}

function survives(number: string): boolean {
  return String(Number(number)) === number;
}

function unmarked(text: string, write: (number: string) => string): string {
  if (!text.includes(MARK)) return text;
  return text.replace(STRINGS, (token) => {
    if (!token.startsWith(MARK)) return token;
    const rest = token.slice(MARK.length);
    return rest.startsWith(NUL) ? `"${rest}` : write(rest.slice(0, -1));
  });
}
