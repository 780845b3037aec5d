// Commands are taken apart as the shell does it, for texts in which nothing but words and quotes
// means anything. For backslashes and operators, Compose differs: see differential.test.ts.

import { execFileSync } from 'node:child_process';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { splitCommand } from '../../../../src/base/split-command.ts';
import { scaled } from '../../../support/tiers.ts';

const pieces = fc.constantFrom('a', 'bc', ' ', '  ', "'", '"', "'x y'", '"x y"', '-p', '=');
const texts = fc.array(pieces, { maxLength: 12 }).map((all) => all.join(''));

/** Null where the shell finds a quote that is not closed. */
function byShell(text: string): readonly string[] | null {
  try {
    const said = execFileSync('sh', ['-c', `printf '%s\\0' first ${text}`], { stdio: 'pipe' });
    return said.toString().split('\0').slice(1, -1);
  } catch {
    return null;
  }
}

function byUs(text: string): readonly string[] | null {
  try {
    return splitCommand(text).words;
  } catch {
    return null;
  }
}

it('splits as sh does', async () => {
  await fc.assert(
    fc.property(texts, (text) => {
      expect(byUs(text)).toEqual(byShell(text));
    }),
    { numRuns: scaled(200, 50) },
  );
});

it('knows what people write', () => {
  expect(splitCommand(`sh -c 'echo "a b" > /tmp/x'`).words).toEqual([
    'sh',
    '-c',
    'echo "a b" > /tmp/x',
  ]);
  expect(splitCommand('redis-server  --save ""').words).toEqual(['redis-server', '--save', '']);
});
