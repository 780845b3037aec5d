// The reference has every reason for `unknown` and every limit, and quotes only real messages.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { limitLabels } from '../../../src/verdict/limits.ts';
import { reasons } from '../../../src/verdict/reasons.ts';
import { root } from '../../support/imports.ts';

const read = (path: string): string => readFileSync(join(root, path), 'utf8');

/** The code spans in the first column of a section's tables. */
function entriesUnder(heading: string): string[] {
  const sections = read('docs/reference/troubleshooting.md').split(/^## /m);
  const cells = sections.find((text) => text.startsWith(heading))?.match(/^\|[^|]+/gm) ?? [];
  return [...cells.join('').matchAll(/`([^`]+)`/g)].map(([, text = '']) => text);
}

it('lists each code of a reason, limit or warning exactly once', () => {
  const [union = ''] = /interface Doubt \{[^;]+/.exec(read('src/results/run.ts')) ?? [];
  const codes = [...union.matchAll(/\| '([^']+)'/g)].map(([, code]) => code);
  expect(codes).toContain('interrupted');
  const headings = read('docs/reference/reasons.md').match(/(?<=^### `)[^`]+/gm) ?? [];
  const all = new Set([...codes, ...Object.keys(reasons), ...Object.keys(limitLabels)]);
  expect([...headings].sort()).toEqual([...all].sort());
});

it('quotes start-up errors as the source words them', () => {
  const source = readdirSync(join(root, 'src'), { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.ts'))
    .map((path) => read(join('src', path)))
    .join('\n')
    .replaceAll(/\$\{[^{}]*\}/g, '…');
  const quoted = entriesUnder('The run does not start');
  expect(quoted).toContain('exited during startup');
  expect(quoted.filter((text) => !source.includes(text))).toEqual([]);
});
