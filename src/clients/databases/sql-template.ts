// Fills placeholders into SQL, quoted for the place in which each stands. Bound parameters would
// not work inside a string, in DDL, or with several statements.

import { InputError } from '../../base/errors.ts';
import type { Json } from '../../base/json.ts';
import { fill, fillKnown, REFERENCES, type Scope } from '../template.ts';

type Dialect = 'postgresql' | 'mysql';

interface Argument {
  readonly text: string;
  readonly value: Json | undefined;
}

/** Stands for an argument while the text is split into tokens. U+FFFF is not a character. */
const MARKER = /\uffff(\d+)\uffff/g;

/** The drivers set the session's mode for backslashes to the one that is assumed here. */
const TOKENS: Readonly<Record<Dialect, RegExp>> = {
  postgresql: anyOf(
    /(?<comment>--[^\n\r]*|\/\*(?:\/\*.*?\*\/|.)*?\*\/)/,
    /(?<escaping>(?:e|u&)'(?:[^'\\]|\\.|'\s*')*')/,
    /(?<plain>'(?:[^']|'')*'|"(?:[^"]|"")*")/,
    /(?<code>(?:do|as|plpgsql)\s+)?(?<tag>\$(?:[a-z_]\w*)?\$)(?<body>.*?)\k<tag>/,
  ),
  mysql: anyOf(
    /(?<comment>(?:#|--(?=\s))[^\n]*|\/\*(?!m?!).*?\*\/)/,
    /(?<escaping>'(?:[^'\\]|\\.|'')*'|"(?:[^"\\]|\\.|"")*")/,
    /(?<plain>`(?:[^`]|``)*`)/,
  ),
};

function anyOf(...tokens: readonly RegExp[]): RegExp {
  const all = [...tokens, /(?<unclosed>['"`].*)/, /[a-z_][\w$]*/, MARKER];
  return new RegExp(all.map(({ source }) => source).join('|'), 'gis');
}

export function fillSql(template: string, scope: Scope, dialect: Dialect): string {
  const args: Argument[] = [];
  const marked = template.replace(REFERENCES, (reference) =>
    fillKnown(reference, scope, (text) => {
      if (dialect === 'postgresql' && text.includes('\0')) {
        throw new Error(`${reference} contains a NUL character, which PostgreSQL cannot store`);
      }
      return `\uffff${args.push({ text, value: fill(reference, scope) }) - 1}\uffff`;
    }),
  );
  return args.length === 0 ? marked : fillMarkers(marked, args, dialect);
}

function fillMarkers(sql: string, args: readonly Argument[], dialect: Dialect): string {
  const replace = (text: string, write: (argument: Argument) => string): string =>
    text.replace(MARKER, (_, index: string) => write(args[Number(index)] as Argument));
  return sql.replace(TOKENS[dialect], (token: string, ...rest: unknown[]) => {
    if (!token.includes('\uffff')) return token;
    const groups = rest.at(-1) as Readonly<Record<string, string | undefined>>;
    const { comment, escaping, plain, code = '', body, unclosed } = groups;
    if (comment !== undefined) return ' ';
    if (unclosed !== undefined || escaping?.replaceAll('\\\\', '').includes('\\\uffff')) {
      const message = 'a placeholder follows a backslash or a quote that is not closed';
      throw new InputError({ message, hint: 'correct the query' });
    }
    if (body !== undefined) {
      const filled = code ? fillMarkers(body, args, dialect) : replace(body, ({ text }) => text);
      return `${code}${quoted(filled, dialect)}`;
    }
    if ((escaping ?? plain) === undefined) return replace(token, (each) => literal(each, dialect));
    return replace(token, ({ text }) => escaped(text, token.slice(-1), escaping !== undefined));
  });
}

function literal({ text, value }: Argument, dialect: Dialect): string {
  if (value === null || typeof value === 'boolean') return ` ${value} `;
  // After a minus sign, a negative number would start a comment.
  if (typeof value === 'number') return value < 0 ? `(${text})` : text;
  return quoted(text, dialect);
}

/** The spaces keep it apart from a prefix such as `E`, and from another string. */
function quoted(text: string, dialect: Dialect): string {
  return ` '${escaped(text, "'", dialect === 'mysql')}' `;
}

function escaped(text: string, quote: string, hasEscapes: boolean): string {
  return (hasEscapes ? text.replaceAll('\\', '\\\\') : text).replaceAll(quote, quote + quote);
}
