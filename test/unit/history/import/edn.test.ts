import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Json } from '../../../../src/base/json.ts';
import { EdnError, parseEdn } from '../../../../src/history/import/edn.ts';
import { scaled } from '../../../support/tiers.ts';

describe('EDN', () => {
  const forms: readonly (readonly [string, Json])[] = [
    ['nil', null],
    ['true', true],
    ['false', false],
    ['42', 42],
    ['-7', -7],
    ['+7', 7],
    ['0', 0],
    ['7N', 7],
    ['0x7ffe0010a0', 0x7ffe0010a0],
    ['-0XfFN', -255],
    ['017', 15],
    ['+36rZz', 1295],
    ['-2r101', -5],
    ['0xffffffffffffffff', '18446744073709551615'],
    ['1.5', 1.5],
    ['2.50M', 2.5],
    ['-2.500000000000000000000M', -2.5],
    ['-0.0M', 0],
    ['0.100000000000000000010M', '10000000000000000001e-20'],
    ['9007199254740993.0M', '9007199254740993'],
    ['1E-400M', '1e-400'],
    ['1E+999999999M', '1e999999999'],
    ['1e3', 1000],
    ['3/4', '3/4'],
    [':timed-out', 'timed-out'],
    [':jepsen.core/x', 'jepsen.core/x'],
    ['a-symbol', 'a-symbol'],
    ['-', '-'],
    ['"x 0 1 y"', 'x 0 1 y'],
    ['"a\\n\\"\\u00e9\\\\"', 'a\n"é\\'],
    ['"two\nlines"', 'two\nlines'],
    ['\\a', 'a'],
    ['\\newline', '\n'],
    ['\\u0041', 'A'],
    ['\\(', '('],
    ['\\;', ';'],
    ['\\😀', '😀'],
    ['[1 [2 nil] ()]', [1, [2, null], []]],
    ['[1,2,,3]', [1, 2, 3]],
    ['(1 2)', [1, 2]],
    ['#{10 9 "b" "a"}', ['a', 'b', 9, 10]],
    ['{:a 1, "b" [2]}', { a: 1, b: [2] }],
    ['{0 10, [1 2] 20}', { '0': 10, '[1,2]': 20 }],
    ['[1 #_2 #_ [3 4] 5 #_6]', [1, 5]],
    ['[1 ; two\n 3]', [1, 3]],
    ['^{:doc "x"} [1]', [1]],
    ['#inst "2020-01-01"', '2020-01-01'],
    ['[##Inf ##-Inf #_##NaN]', ['##Inf', '##-Inf']],
    ['#jepsen.history.Op{:index 0}', { index: 0 }],
  ];
  it.each(forms)('reads %j', (text, value) => {
    expect(parseEdn(text)).toStrictEqual([value]);
    expect(parseEdn(` ,${text}\n; end`)).toStrictEqual([value]);
  });

  it('keeps whole numbers that a double would round, so that two of them stay two', () => {
    expect(parseEdn('9007199254740993 -9007199254740993N +9007199254740992')).toStrictEqual([
      '9007199254740993',
      '-9007199254740993',
      9007199254740992,
    ]);
  });

  it('takes what cannot be compared in fields that nobody reads', () => {
    const isRead = (field: string): boolean => field === 'value';
    const rest = { type: 'ok', stats: { mean: '##NaN' } };
    const text = '{:type :ok, :stats {:mean ##NaN}';
    expect(parseEdn(`${text}}`, isRead)).toStrictEqual([rest]);
    expect(parseEdn(`#jepsen.history.Op${text}}`, isRead)).toStrictEqual([rest]);
    for (const field of [':value ##NaN', ':value {:stats ##NaN}']) {
      expect(() => parseEdn(`${text}, ${field}}`, isRead)).toThrow(EdnError);
      expect(() => parseEdn(`{${field}, :stats ##NaN}`, isRead)).toThrow(EdnError);
    }
  });

  const mistakes: readonly (readonly [string, number, string])[] = [
    ['[1', 2, 'expected ] before the end of input'],
    ['{:a', 3, 'expected } before the end of input'],
    ['{:a}', 0, 'a map has a key without a value'],
    ['{:a 1 "a" 2}', 0, 'a map has a duplicate key'],
    ['[1)', 2, 'unexpected )'],
    [']', 0, 'unexpected ]'],
    ['"a', 0, 'unterminated string'],
    ['"a\\', 0, 'unterminated string'],
    ['"a\\q"', 2, 'unknown escape \\q'],
    ['"\\u12"', 1, 'unknown escape \\u'],
    ['[#_]', 3, 'unexpected ]'],
    ['#_', 2, 'expected a form to discard after #_'],
    ['#inst', 5, 'expected a value after #inst'],
    ['##NaN', 0, '##NaN is not a comparable value'],
    ['#"regex"', 0, 'unknown dispatch #'],
    ['12ab', 0, 'not a number: 12ab'],
    ['{:a [##NaN]}', 5, '##NaN is not a comparable value'],
    ['089', 0, 'not a number: 089'],
    ['0x', 0, 'not a number: 0x'],
    ['2r12', 0, 'not a number: 2r12'],
    ['99r1', 0, 'not a number: 99r1'],
    ['1e999', 0, 'not a number: 1e999'],
    [':', 0, 'a keyword needs a name'],
    ['\\', 0, 'unknown character \\'],
    ['\\foo', 0, 'unknown character \\foo'],
    ['['.repeat(1000), 512, 'nested too deeply'],
  ];
  it.each(mistakes)('names what is wrong with %j', (text, at, message) => {
    let caught: unknown;
    try {
      parseEdn(text);
    } catch (error) {
      caught = error;
    }
    expect(caught).toBeInstanceOf(EdnError);
    expect(caught).toMatchObject({ at, message });
  });

  it('never fails in any other way', async () => {
    const text = fc.string({ unit: fc.constantFrom(...'[](){}#_^\\";:,. 019aeNM/+-\nu') });
    await fc.assert(
      fc.property(text, (candidate) => {
        try {
          return parseEdn(candidate).length >= 0;
        } catch (error) {
          return error instanceof EdnError && error.at <= candidate.length;
        }
      }),
      { numRuns: scaled(10_000) },
    );
  });
});
