// Converts the values of databases to JSON without losing digits or bytes.

import { isUtf8 } from 'node:buffer';
import { isDate } from 'node:util/types';
import type { Json } from '../../base/json.ts';

/** A row of one column is that column's value. A repeated name gets its position as a suffix. */
export function rowOf(columns: readonly string[], values: readonly unknown[]): Json {
  if (columns.length === 1) return jsonOf(values[0]);
  return Object.fromEntries(
    columns.map((name, index) => [
      columns.indexOf(name) === index ? name : `${name}_${index + 1}`,
      jsonOf(values[index]),
    ]),
  );
}

/** `convert` replaces the objects of a driver's own classes, and returns all others as they are. */
export function jsonOf(given: unknown, convert?: (value: object) => unknown): Json {
  const value = convert && typeof given === 'object' && given !== null ? convert(given) : given;
  if (value === null || value === undefined) return null;
  if (typeof value === 'bigint') {
    return Number.isSafeInteger(Number(value)) ? Number(value) : String(value);
  }
  if (typeof value === 'number') return Number.isFinite(value) ? value : String(value);
  if (typeof value !== 'object') return value as Json;
  if (value instanceof Uint8Array) return textOfBytes(Buffer.from(value));
  if (isDate(value)) return value.toJSON();
  if (value instanceof RegExp) return String(value);
  if (Array.isArray(value)) return value.map((each) => jsonOf(each, convert));
  return Object.fromEntries(
    Object.entries(value).map(([name, each]) => [name, jsonOf(each, convert)]),
  );
}

/** Text if the bytes are text, else a UUID if there are 16, else hexadecimal digits. */
function textOfBytes(bytes: Buffer): string {
  const hex = bytes.toString('hex');
  // A few random UUIDs are valid UTF-8, so the version and variant bits decide first.
  const isUuid = /^.{12}[147].{3}[89ab].{15}$/.test(hex);
  const text = !isUuid && isUtf8(bytes) ? bytes.toString() : null;
  if (text !== null && !/[^\P{Cc}\t\n\r]/u.test(text)) return text;
  return hex.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5');
}

/** Numbers that a double would round become strings. */
export function parseExactJson(text: string): Json {
  const quoted = text.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]{15,}/g, (token) =>
    token.startsWith('"') || isExact(token) ? token : `"${token}"`,
  );
  return JSON.parse(quoted) as Json;
}

function isExact(digits: string): boolean {
  const value = Number(digits);
  return String(value) === digits && Math.abs(value) <= Number.MAX_SAFE_INTEGER;
}
