// Files of variables, by what Docker Compose makes of the same lines.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readEnvFile } from '../../../../src/config/compose/env-file.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const path = join(temporaryFolder('env'), '.env');

function read(text: string): Readonly<Record<string, string>> {
  writeFileSync(path, text);
  return readEnvFile(path, { FROM_HERE: 'here' });
}

it.each([
  ['A=1\n\n# B=2\nexport C=3', { A: '1', C: '3' }],
  ['PASS=abc#123 # not a part of it', { PASS: 'abc#123' }],
  ['PASS=# nothing', { PASS: '' }],
  ['FROM_HERE\nNOT_HERE\nNEXT=1', { FROM_HERE: 'here', NEXT: '1' }],
  ['KEY: value\nNEXT=1', { KEY: 'value', NEXT: '1' }],
  ["A='$FROM_HERE # x' # y", { A: '$FROM_HERE # x' }],
  ['A="$FROM_HERE\\n\\$5 \\"x\\""', { A: 'here\n$5 "x"' }],
  ['A="one\ntwo"\nB=3', { A: 'one\ntwo', B: '3' }],
  ['A=1\nB=$A-$FROM_HERE', { A: '1', B: '1-here' }],
  ['A = 1 \r\nB=', { A: '1', B: '' }],
])('%j', (text, wanted) => {
  expect(read(text)).toEqual(wanted);
});

it.each([
  ['A=1\nPASS=pa$5word', 'line 2: after a $ stands a name'],
  ['A(B=1', 'line 1 is no NAME=value'],
  ['A="one', 'line 1: a quote is not closed'],
])('%j is refused', (text, message) => {
  expect(() => read(text)).toThrow(message);
});
