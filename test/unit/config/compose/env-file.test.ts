// Errors in env files. differential.test.ts compares the values with those of Compose.

import { expect, it } from 'vitest';
import { parseEnvFile, parseRawEnvFile } from '../../../../src/config/compose/files/env-file.ts';

const outer = (name: string) => (name === 'SET' ? 'here' : undefined);

it.each([
  ['A=1\n\nA(B=secret', 'line 3: expected NAME=value'],
  ['A="one\ntwo"\nB="secret', 'line 3: a quote is not closed'],
  ['A=secret${', 'line 1: invalid variable: expected a name and a closing brace after "${"'],
  ['A\0=\0', 'expected UTF-8 text, found UTF-16 or binary data'],
])('%j is refused without showing its content', (text, message) => {
  expect(() => parseEnvFile(text, outer)).toThrow(expect.objectContaining({ message }));
});

it('names the line in a raw file', () => {
  expect(() => parseRawEnvFile('A=1\nB C=2', outer)).toThrow('line 2: expected NAME=value');
});

it('passes on a name on the last line, without a line break after it', () => {
  expect(parseEnvFile('A=1\nSET', outer)).toEqual({ A: '1', SET: 'here' });
});

it('reads a file whose lines end in a carriage return alone', () => {
  expect(parseEnvFile('# comment\rA=1\rB=2\r', outer)).toEqual({ A: '1', B: '2' });
});
