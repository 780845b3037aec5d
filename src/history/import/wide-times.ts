// Times beyond 2^53, such as Unix nanoseconds. A double rounds them to multiples of 256 ns, which
// would make consecutive operations concurrent, so they are read as digits and moved to a scale
// that a double holds exactly.

import type { Json } from '../../base/json.ts';

const TIME_FIELDS: ReadonlySet<string> = new Set(['"time"', '"call"', '"return"']);
/** A string, with the long integer that follows if it is a field name; or a bracket. */
const TOKEN = /("(?:[^"\\]|\\.)*")(?:\s*:\s*([1-9]\d{15,19})(?![\d.eE]))?|[[\]{}]/g;
const WIDE = /^[1-9]\d{15,19}$/;
const SAFE_MAX = BigInt(Number.MAX_SAFE_INTEGER);

/** The JSON text of an operation, with its own times beyond 2^53 turned into strings. */
export function withQuotedTimes(text: string): string {
  if (!/\d{16}/.test(text)) return text;
  let depth = 0;
  return text.replace(TOKEN, (token: string, name?: string, digits?: string) => {
    if (name === undefined) depth += token === '[' || token === '{' ? 1 : -1;
    else if (depth === 1 && TIME_FIELDS.has(name) && wideTimeOf(digits) !== undefined) {
      return `${name}:"${digits}"`;
    }
    return token;
  });
}

/** The time in `value` if it is beyond 2^53 and has at most 20 digits, as a 64-bit integer has. */
export function wideTimeOf(value: Json | undefined): bigint | undefined {
  const isWide = typeof value === 'number' && value > Number.MAX_SAFE_INTEGER;
  const digits = isWide ? String(value) : value;
  if (typeof digits !== 'string' || !WIDE.test(digits)) return undefined;
  const time = BigInt(digits);
  return time > SAFE_MAX ? time : undefined;
}

/**
 * Maps each of `times` to a safe integer, keeping their order exactly: to the distance from the
 * earliest, or to the rank if they span more than 2^53 (104 days of nanoseconds).
 */
export function narrowing(times: readonly bigint[]): (time: bigint) => number {
  const earliest = times.reduce((a, b) => (b < a ? b : a));
  if (times.every((time) => time - earliest <= SAFE_MAX)) return (time) => Number(time - earliest);
  const ascending = [...new Set(times)].sort((a, b) => (a < b ? -1 : 1));
  const ranks = new Map(ascending.map((time, rank) => [time, rank]));
  return (time) => ranks.get(time) as number;
}
