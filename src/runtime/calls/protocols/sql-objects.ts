// Reads the name of the table, or other object, at a position in an SQL statement.

import { anyOf, identifierPattern, tablePattern, utf8Of } from './names.ts';
import { isIdentifier, type SqlDialect, type SqlTokens } from './sql-tokens.ts';

export interface SqlObject {
  /** Without its schema. Empty if there is none. */
  readonly name: string;
  readonly isCall: boolean;
}

/** `start` is the index of the name's first token, or of the keywords before it. */
export type ObjectReader = (start: number) => SqlObject;

interface Grammar {
  /** The keywords before a name. Each is reserved in its dialect, or has that context. */
  readonly modifiers: RegExp;
  /** One part of a qualified name, and the dot or parenthesis after it. */
  readonly part: RegExp;
  /** The server ignores the rest of a name. */
  readonly bytesMax: number;
}

const POSTGRESQL: Grammar = {
  modifiers:
    /^\S* ((into|from|table|only( \()?|binary|concurrently|on|lateral|if (not )?exists) )*/,
  part: /((?:u&)?"(?:[^"]|""){1,999}"|[a-z_\x80-\xff][\w$\x80-\xff]*)\s*([.(]?)\s*/iy,
  bytesMax: 63,
};
/** A table cannot be a string, so double quotes mean that `ANSI_QUOTES` is set. */
const MYSQL: Grammar = {
  modifiers:
    /^(lock tables|\S*) ((into|from|table|ignore|(low|high)_priority|delayed|lateral(?= \()|if (not )?exists) )*/,
  part: /(`(?:[^`]|``){1,999}`|"(?:[^"]|""){1,999}"|[\w$\x80-\xff]+)\s*([.(]?)\s*/y,
  bytesMax: Number.POSITIVE_INFINITY,
};
/** More than the longest sequence, `CONCURRENTLY IF NOT EXISTS`. */
const MODIFIERS_MAX = 5;
const FORMER_MODIFIERS = anyOf(`into from only ignore low_priority high_priority delayed quick
  tables? if not exists concurrently on lateral`);

export function objectReader(
  text: string,
  { tokens, offsets }: SqlTokens,
  { isMysql }: SqlDialect,
): ObjectReader {
  const { modifiers, part, bytesMax } = isMysql ? MYSQL : POSTGRESQL;
  return (start) => {
    const before = tokens[start - 1] === 'lock' ? 'lock' : '';
    const words = [before, ...tokens.slice(start, start + MODIFIERS_MAX), ''].join(' ');
    let at = start + modifiers.exec(words)![0].split(' ').length - 2;
    // The tokens omit comments, but only the text shows a name that looks like a value.
    while (tokens[at + 1] === '.') at += 2;
    part.lastIndex = offsets[at] ?? text.length;
    let match = part.exec(text);
    while (match?.[2] === '.') match = part.exec(text);
    if (match === null) return { name: '', isCall: false };
    const name = tablePattern(truncate(unquote(utf8Of(match[1]!)), bytesMax));
    return { name, isCall: match[2] === '(' || tokens[at + 1] === '(' };
  };
}

/** The object in `CallRequest.formerName`. */
export function formerObjectAt(tokens: readonly string[], start: number): SqlObject {
  let at = start;
  while (at < start + 5 && FORMER_MODIFIERS.test(tokens[at] ?? '')) at++;
  while (at < start + 10 && tokens[at + 1] === '.') at += 2;
  const token = tokens[at] ?? '';
  return { name: isIdentifier(token) ? withoutIds(token) : '', isCall: tokens[at + 1] === '(' };
}

export function withoutIds(token: string): string {
  return identifierPattern(token.replace(/^"/, ''));
}

function unquote(written: string): string {
  const [, prefix, quote, inner = ''] = /^(u&)?(["`])(.*)\2$/is.exec(written) ?? [];
  if (quote === undefined) return written.replace(/[A-Z]+/g, (word) => word.toLowerCase());
  const name = inner.replaceAll(quote + quote, quote);
  if (prefix === undefined) return name;
  return name.replace(/\\(\\|(?:\+(?:0[\da-f]|10))?[\da-f]{4})/gi, (_, code: string) =>
    code === '\\' ? code : String.fromCodePoint(Number.parseInt(code, 16)),
  );
}

function truncate(name: string, bytesMax: number): string {
  if (Buffer.byteLength(name) <= bytesMax) return name;
  return name.slice(0, new TextEncoder().encodeInto(name, new Uint8Array(bytesMax)).read);
}
