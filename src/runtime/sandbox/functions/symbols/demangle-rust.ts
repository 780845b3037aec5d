// Reads names in Rust's legacy and v0 manglings. A trait's method is named after the implementing type.

import { withoutBrackets } from './brackets.ts';
import type { Cursor } from './cursor.ts';

const ESCAPES: Readonly<Record<string, string>> = { LT: '<', GT: '>' };

/** Takes the components without the hash. */
export function legacyRustName(parts: readonly string[]): string {
  return parts
    .map((part, index) => {
      const text = unescaped(part);
      if (index > 0 || !text.startsWith('<')) return withoutBrackets(text, '<', '>');
      // In `<Type as Trait>`, a primitive or generic type has no path.
      return /\w+(?:::\w+)+/.exec(text)?.[0] ?? 'core';
    })
    .filter((part) => part !== '')
    .join('::');
}

function unescaped(part: string): string {
  return part
    .replace(/^_\$/, '$')
    .replace(/\$([A-Z]+|u[\da-f]+)\$/g, (_, code: string) =>
      code.startsWith('u')
        ? String.fromCharCode(Number.parseInt(code.slice(1), 16))
        : (ESCAPES[code] ?? ' '),
    )
    .replaceAll('..', '::');
}

const DIGITS = '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ';
const DISAMBIGUATOR = /s[\da-zA-Z]*_/y;
const LIFETIME = /[LG][\da-zA-Z]*_/y;

/** The paths that were read, by position, for back-references. */
type Paths = Map<number, string>;

/** Reads a v0 path, or a type. A type without a path is empty. */
export function rustPath(cursor: Cursor, paths: Paths = new Map()): string {
  const start = cursor.position - '_R'.length;
  const path = readPath(cursor, paths) ?? readType(cursor, paths);
  paths.set(start, path);
  return path;
}

function readPath(cursor: Cursor, paths: Paths): string | undefined {
  const next = (): string => rustPath(cursor, paths);
  if (cursor.take('C')) return identifier(cursor);
  if (cursor.take(/N\w/y)) return `${next()}::${identifier(cursor) || '{{closure}}'}`;
  if (cursor.take('B')) return paths.get(base62(cursor)) ?? '';
  if (cursor.take('I')) {
    const generic = next();
    cursor.list(next);
    return generic;
  }
  const implementation = cursor.take(/[MXY]/y);
  if (implementation === '') return undefined;
  if (implementation !== 'Y') cursor.take(DISAMBIGUATOR);
  const module = implementation === 'Y' ? '' : next();
  const type = next();
  const trait = implementation === 'M' ? '' : next();
  return type || trait || module;
}

function readType(cursor: Cursor, paths: Paths): string {
  const next = (): string => rustPath(cursor, paths);
  if (cursor.take(/[a-z]/y) || cursor.take(LIFETIME)) return '';
  const tag = cursor.take(/[RQPOSAKTFD]/y);
  if (tag === '') return cursor.fail();
  cursor.take(LIFETIME);
  if ('RQPOS'.includes(tag)) return next();
  if (tag === 'F') cursor.take(/U?(?:KC)?/y);
  if ('TFD'.includes(tag))
    cursor.list(() => (cursor.take(/p(?=\d)/y) ? identifier(cursor) : next()));
  // An array's element, a function's result, or a trait object's lifetime.
  if ('AFD'.includes(tag)) next();
  if ('AK'.includes(tag) && !cursor.take(/p|[a-zB][\da-zA-Z]*_/y)) cursor.fail();
  return '';
}

function identifier(cursor: Cursor): string {
  cursor.take(DISAMBIGUATOR);
  const length = cursor.take(/0|\d+/y) || cursor.fail();
  cursor.take('_');
  return cursor.characters(Number(length));
}

function base62(cursor: Cursor): number {
  const digits = [...cursor.take(/[\da-zA-Z]*_/y).slice(0, -1)];
  if (digits.length === 0) return 0;
  return digits.reduce((value, digit) => value * 62 + DIGITS.indexOf(digit), 0) + 1;
}
