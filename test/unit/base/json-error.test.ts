import { expect, it } from 'vitest';
import { lineOfJsonError } from '../../../src/base/json-error.ts';

const good = [
  '{',
  '  "nodes": {',
  '    "eu": ["n1"],',
  '    "us": ["n2"]',
  '  },',
  '  "a": 1',
  '}',
];

it.each([
  ['a bare word', 3, '    "eu": [n1],', 3],
  ['single quotes', 4, '    "us": [\'n2\']', 4],
  ['a comma before a bracket', 3, '    "eu": ["n1",],', 3],
  ['a missing comma', 3, '    "eu": ["n1"]', 4],
  ['an unclosed string', 3, '    "eu": ["n1],', 3],
  ['a comment', 2, '  // zones', 2],
  ['a missing last brace', 7, '', 6],
  ['text after the end', 7, '}\n\nmore\n', 9],
])('finds %s', (_, changed, text, line) => {
  const lines = good.with(changed - 1, text);
  expect(lineOfJsonError(`${lines.join('\n')}\n`)).toBe(line);
  expect(lineOfJsonError(lines.join('\r\n'))).toBe(line);
});
