// What the fields of a service in a Compose file come to, as docs/compose.md shows it.

import { FIELDS, LEFT_OUT, REFUSED } from '../src/config/compose/fields.ts';
import type { Texts } from './page-tables.ts';

export function composeTables(): Texts {
  return new Map([
    ['compose-done', rows('what is done', FIELDS)],
    ['compose-left-out', rows('why it is left out', LEFT_OUT)],
    ['compose-refused', rows('why it is refused', REFUSED)],
  ]);
}

function rows(what: string, fields: Readonly<Record<string, string>>): string {
  const lines = Object.entries(fields).map(([name, text]) => `| \`${name}\` | ${text} |`);
  return [`| field | ${what} |`, '|---|---|', ...lines].join('\n');
}
