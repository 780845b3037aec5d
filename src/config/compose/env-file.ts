// Files of variables as Compose reads them: `.env` and `env_file`. Node's own reader takes a `#` in
// the middle of a password for a comment, and a name without a value for a part of the next line.

import { readFileSync } from 'node:fs';
import { messageOf } from '../../base/errors.ts';
import { interpolate, type Variables } from './interpolate.ts';

/** `NAME=`, `export NAME=`, `NAME: `, or a name alone; then what follows on the line. */
const LINE = /^\s*(?:export\s+)?([A-Za-z_][\w.-]*)[ \t]*(?:([=:])[ \t]*(.*))?$/;
const ESCAPED: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', $: '$$' };

/**
 * By name. Between single quotes a value is left as it is; elsewhere variables are put in. A name
 * alone is passed on from `environment`. Throws an `Error` that names the line.
 */
export function readEnvFile(
  path: string,
  environment: Readonly<Record<string, string | undefined>>,
): Readonly<Record<string, string>> {
  const found: Record<string, string> = {};
  const variables: Variables = (name) => environment[name] ?? found[name];
  const lines = readFileSync(path, 'utf8').split(/\r?\n/);
  for (let at = 0; at < lines.length; at++) {
    const line = lines[at] ?? '';
    if (/^\s*(#|$)/.test(line)) continue;
    const [, name, sign, rest = ''] = LINE.exec(line) ?? [];
    const begin = at + 1;
    if (name === undefined) throw new Error(`line ${begin} is no NAME=value`);
    try {
      if (sign === undefined) {
        const passed = environment[name];
        if (passed !== undefined) found[name] = passed;
        continue;
      }
      // A value between quotes may go on over several lines.
      let text = rest;
      while (isOpen(text) && at + 1 < lines.length) text += `\n${lines[++at]}`;
      found[name] = valueFrom(text, variables);
    } catch (error) {
      throw new Error(`line ${begin}: ${messageOf(error)}`);
    }
  }
  return found;
}

const QUOTED = /^(["'])((?:\\[\s\S]|(?!\1)[^\\])*)\1\s*(?:#.*)?$/;

function isOpen(text: string): boolean {
  return /^["']/.test(text) && !QUOTED.test(text);
}

function valueFrom(text: string, variables: Variables): string {
  const [, quote, inside = ''] = QUOTED.exec(text) ?? [];
  if (quote === "'") return inside;
  if (quote === '"') {
    const plain = inside.replace(/\\([\s\S])/g, (_, next: string) => ESCAPED[next] ?? next);
    return interpolate(plain, variables);
  }
  if (isOpen(text)) throw new Error('a quote is not closed');
  return interpolate(text.replace(/(^|\s+)#.*$/, '').trimEnd(), variables);
}
