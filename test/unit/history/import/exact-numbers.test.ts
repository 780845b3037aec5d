import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Json } from '../../../../src/base/json.ts';
import { ExactNumbers } from '../../../../src/history/import/exact-numbers.ts';
import { scaled } from '../../../support/tiers.ts';
import { arbitraryJson } from '../arbitrary-history.ts';

function check(text: string, numbers = new ExactNumbers()): void {
  numbers.check(JSON.parse(text) as Json, text, { file: 'file', line: 3 });
}

describe('numbers that a double does not hold', () => {
  it.each([
    '9007199254740993',
    '-9007199254740993',
    '[1, {"a": 12345678901234567890}]',
    '9'.repeat(400),
  ])('%s is refused with its place', (text) => {
    expect(() => check(text)).toThrow(
      /^file:3: the integer -?\d+…? cannot be represented exactly$/,
    );
  });

  it.each([
    ['0.10000000000000001', '0.1'],
    ['0.10000000000000001', '0.100000000000000006'],
    ['9007199254740993.0', '9007199254740992'],
    ['36028797018963968', '36028797018963970'],
    ['9.9999999999999992e+22', '1e23'],
  ])('%s is refused only in a file that also has %s', (one, other) => {
    for (const line of ['{"value":{"a":[N]}}', '{"ret":N}', '[0,"ok","read",N]']) {
      for (const [first, second] of [
        [one, other],
        [other, one],
      ]) {
        const numbers = new ExactNumbers();
        check(line.replace('N', first), numbers);
        check(line.replace('N', first), numbers);
        expect(() => check(line.replace('N', second), numbers)).toThrow(
          /^file:3: .* become the same double$/,
        );
      }
    }
  });

  it.each(['-1e-400', '1.00000000000000000001'])(
    '%s is refused, as it becomes an integer',
    (text) => {
      expect(() => check(`[${text}]`)).toThrow('become the same double');
    },
  );

  it('are refused when they are infinite', () => {
    expect(() => check('[1e999]')).toThrow('file:3: a number is too large to represent');
  });

  it.each([
    '9007199254740992',
    '"9007199254740993"',
    '"a \\" 9007199254740993"',
    '{"value":0.30000000000000004,"latency":0.12345678901234567890}',
    '{"value":[1.50000000000000000000,"0.12345678901234567890"]}',
    '1e300',
  ])('%s is none', (text) => {
    expect(() => check(text)).not.toThrow();
  });

  it('are never among what JSON.stringify writes', async () => {
    await fc.assert(
      fc.property(arbitraryJson, (value) => check(JSON.stringify(value))),
      {
        numRuns: scaled(2000),
      },
    );
  });
});
