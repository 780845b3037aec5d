import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Json } from '../../../../src/base/json.ts';
import { checkExact } from '../../../../src/history/import/exact-numbers.ts';
import { scaled } from '../../../support/tiers.ts';
import { arbitraryJson } from '../arbitrary-history.ts';

function check(text: string): void {
  checkExact(JSON.parse(text) as Json, text, { file: 'file', line: 3 });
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

  it.each(['0.10000000000000001', '9007199254740993.0', '123456789012345678901e5', '-1e-400'])(
    '%s is refused in a field that checkers compare',
    (number) => {
      for (const text of [
        `{"value":{"a":[${number}]}}`,
        `{"ret":${number}}`,
        `[0,"ok","read",${number}]`,
      ]) {
        expect(() => check(text)).toThrow(`file:3: the number ${number} cannot be represented`);
      }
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

  it('are never among what JSON.stringify writes', () => {
    fc.assert(
      fc.property(arbitraryJson, (value) => check(JSON.stringify(value))),
      {
        numRuns: scaled(2000),
      },
    );
  });
});
