// Parses `.env` and `env_file` with the same results as compose-go. Errors name the line but never
// its content, which may be a secret.

import { errorAt } from '../../../base/errors.ts';
import { createMeter, LIMITS } from '../../../base/input/limits.ts';
import { interpolate, type Variables } from './interpolate.ts';

type Values = Readonly<Record<string, string>>;

const BLANKS_OR_COMMENT = /\s+|#[^\n]*/y;
/** `NAME=`, `export NAME=`, `NAME: `, or a name alone on its line. */
const NAME = /(?:export[^\S\n]+(?![^\S\n]))?([\p{L}\p{N}_.[\]-]*)[^\S\n]*(?:([=:])[^\S\n]*|\n|$)/uy;
const QUOTED = /"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'/sy;
const REST_OF_LINE = /[^\n]*/y;
const ESCAPES: Values = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  '"': '"',
  '\\': '\\',
  $: '$$',
};

/**
 * Returns `earlier` with the file's variables added. References are looked up in `outer` first. A
 * name without a value is copied from `outer`. Throws an `Error` that names the line.
 */
export function parseEnvFile(content: string, outer: Variables, earlier: Values = {}): Values {
  const text = normalized(content);
  const found = new Map(Object.entries(earlier));
  const variables: Variables = (name) => outer(name) ?? found.get(name);
  const meter = createMeter(LIMITS.expansion);
  const expand = (value: string): string => interpolate(value, variables, undefined, meter);
  let offset = 0;
  const take = (pattern: RegExp): RegExpExecArray | null => {
    pattern.lastIndex = offset;
    const match = pattern.exec(text);
    offset += match?.[0].length ?? 0;
    return match;
  };
  const takeValue = (): string => {
    if (text[offset] !== '"' && text[offset] !== "'") {
      const [beforeComment = ''] = (take(REST_OF_LINE)?.[0] ?? '').split(' #');
      return expand(beforeComment.trimEnd());
    }
    const [, double, single] = take(QUOTED) ?? [];
    if (double !== undefined) return expand(unescaped(double));
    if (single === undefined) throw new Error('a quote is not closed');
    return single.replace(/\\(.)/gs, (pair, next) => (next === "'" ? next : pair));
  };
  while (offset < text.length) {
    if (take(BLANKS_OR_COMMENT) !== null) continue;
    const start = offset;
    try {
      const [, name, sign] = take(NAME) ?? [];
      if (name === undefined) throw new Error('expected NAME=value');
      const value = sign === undefined ? outer(name) : takeValue();
      if (value !== undefined && name !== '') found.set(name, value);
    } catch (error) {
      throw errorAt(`line ${text.slice(0, start).split('\n').length}`, error);
    }
  }
  return Object.fromEntries(found);
}

/** The same for `format: raw`, where quotes, `$` and `#` in values have no meaning. */
export function parseRawEnvFile(content: string, outer: Variables, earlier: Values = {}): Values {
  const found = new Map(Object.entries(earlier));
  for (const [index, line] of normalized(content).split(/\r?\n/).entries()) {
    if (/^\s*(#|$)/.test(line)) continue;
    const [, name, written] = /^\s*([^\s=]+)(?:=(.*))?$/s.exec(line) ?? [];
    if (name === undefined) throw new Error(`line ${index + 1}: expected NAME=value`);
    const value = written ?? outer(name);
    if (value !== undefined) found.set(name, value);
  }
  return Object.fromEntries(found);
}

function normalized(text: string): string {
  if (text.includes('\0')) throw new Error('expected UTF-8 text, found UTF-16 or binary data');
  // Compose would take a file with only carriage returns for one line, and lose its variables.
  const lines = text.includes('\n') ? text : text.replaceAll('\r', '\n');
  return lines.replace(/^\uFEFF/, '');
}

/** Unknown escapes are kept, as in `"^\d+"` and `"C:\dir"`. */
function unescaped(text: string): string {
  return text.replace(
    /\\(?:0(\d{0,3})|(.))/gs,
    (whole, octal: string | undefined, next: string) => {
      if (octal === undefined) return ESCAPES[next] ?? whole;
      const isByte = /^[0-3][0-7]{2}$/.test(octal);
      return isByte ? String.fromCharCode(Number.parseInt(octal, 8)) : `\\${octal}`;
    },
  );
}
