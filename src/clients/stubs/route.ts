// The keys of a stub's replies, such as `POST /charges/{charge}/refunds`.

import { METHODS } from 'node:http';
import { unescape as decode } from 'node:querystring';

export interface Route {
  /** The names of the path's placeholders. */
  readonly names: readonly string[];
  /** Returns the values of the placeholders, or null if the request does not match. */
  match(method: string, path: string): Record<string, string> | null;
}

/** Null if the text is not a method followed by a path without a query. */
export function parseRoute(text: string): Route | null {
  const [, expected = '', template = ''] = /^(\S+) (\/[^\s?#]*)$/.exec(text) ?? [];
  if (expected !== '*' && !METHODS.includes(expected)) return null;
  const names: string[] = [];
  const source = template.replace(/\{([\w-]+)\}|\W/g, (part, name: string | undefined) => {
    if (name === undefined) return part === '*' ? '.*' : `\\${part}`;
    names.push(name);
    return '([^/]+)';
  });
  const pattern = new RegExp(`^${source}$`);
  return {
    names,
    match(method, path) {
      const found = expected === '*' || expected === method ? pattern.exec(path) : null;
      if (found === null) return null;
      return Object.fromEntries(names.map((name, at) => [name, decode(found[at + 1] ?? '')]));
    },
  };
}
