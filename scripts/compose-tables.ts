// What the fields of a service in a Compose file come to, as docs/reference/compose.md shows it.

import {
  FIELDS,
  LEFT_OUT,
  NESTED_LEFT_OUT,
  REFUSED,
  UNSUPPORTED,
} from '../src/config/compose/service/fields.ts';
import { SETTINGS } from '../src/runtime/deployment/settings.ts';
import type { Texts } from './page-tables.ts';
import { groupedRows, table } from './page-tables.ts';

export function composeTables(): Texts {
  return new Map([
    ['compose-done', rows('support', FIELDS)],
    ['compose-left-out', rows('why it is ignored', LEFT_OUT)],
    ['compose-nested-left-out', nestedTable()],
    ['compose-refused', rows('why it is refused', REFUSED)],
    ['compose-unsupported', rows('what to do', UNSUPPORTED)],
    ['runtime-settings', settingTable()],
  ]);
}

function nestedTable(): string {
  const cells = Object.entries(NESTED_LEFT_OUT).flatMap(([path, fields]) =>
    Object.entries(fields).map(([names, text]) => [
      path.replace(/\S+$/, '`$&`'),
      asCode(names),
      text,
    ]),
  );
  return table(['in', 'field', 'why it is ignored'], cells);
}

function asCode(names: string): string {
  return names.replace(/[\w-]+/g, '`$&`');
}

function settingTable(): string {
  const differing = Object.values(SETTINGS).flatMap(({ name, process, sim, simDatabase }) => {
    const cells = [process, sim, simDatabase].map((one) => one.kind);
    return cells.every((cell) => cell === 'applied') ? [] : [[name, ...cells]];
  });
  const heads = ['setting', 'process', 'sim: Node.js', 'sim: Redis, PostgreSQL'];
  return table(heads, groupedRows(differing));
}

function rows(what: string, fields: Readonly<Record<string, string>>): string {
  const lines = Object.entries(fields).map(([names, text]) => `| ${asCode(names)} | ${text} |`);
  return [`| field | ${what} |`, '|---|---|', ...lines].join('\n');
}
