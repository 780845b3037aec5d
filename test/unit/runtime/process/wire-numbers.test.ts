// Numbers in the messages of Maelstrom programs are passed on as they were written.

import { expect, it } from 'vitest';
import { createRandom } from '../../../../src/base/random.ts';
import { createServices } from '../../../../src/runtime/stdio/services.ts';
import {
  mayLoseNumbers,
  parseVerbatim,
  parseWithoutRounding,
  stringifyVerbatim,
} from '../../../../src/runtime/stdio/wire-numbers.ts';

it.each([
  '9007199254740993',
  '-9223372036854775807',
  '1000000000000000000000000',
  '1.0',
  '-0',
  '-0.0',
  '1E5',
  '1e-07',
  '1e999',
  '0.10',
])('keeps %s', (number) => {
  for (const line of [`{"a":${number}}`, `{"a":[${number}]}`, `{"a":[1,${number}]}`]) {
    expect(mayLoseNumbers(line)).toBe(true);
    expect(stringifyVerbatim(parseVerbatim(line))).toBe(line);
  }
  expect(stringifyVerbatim(parseVerbatim(`{"a": \t${number} }`))).toBe(`{"a":${number}}`);
});

it.each(['1.0', ':1.0', 'a":1.0', '\\', '\0', '\u00001.0', '\0\0', 'a"\u00001', '\\u00001'])(
  'keeps the string %j',
  (text) => {
    const string = JSON.stringify(text);
    for (const line of [`{${string}:${string}}`, `{"a":[${string},2.0,${string}]}`]) {
      expect(stringifyVerbatim(parseVerbatim(line))).toBe(line);
    }
  },
);

it('takes the fast path for ordinary messages', () => {
  expect(mayLoseNumbers('{"src":"n1","body":{"id":"3e4a-0","at":1700000000000,"m":[0,-1]}}')).toBe(
    false,
  );
});

it('gives clients the digits of an integer that would be rounded', () => {
  const line =
    '[9007199254740992,9007199254740993,1.0,-0,0.12345678901234567890,"9007199254740993"]';
  expect(parseWithoutRounding(line)).toEqual([
    2 ** 53,
    '9007199254740993',
    1,
    -0,
    0.12345678901234568,
    '9007199254740993',
  ]);
});

it.each([
  ['9007199254740993', '9007199254740993', true],
  ['9007199254740993', '9007199254740992', false],
  ['9007199254740993', '"9007199254740993"', false],
  ['1.0', '1.00', true],
  ['1.5', '15e-1', true],
  ['1.0', '1', false],
])('a service compares %s and %s as Maelstrom does, in keys and in cas', (a, b, isEqual) => {
  const store = createServices(createRandom(1)).get('lin-kv');
  const ask = (body) => store('n0', parseVerbatim(body)).type;
  ask(`{"type":"write","key":${a},"value":[${a}]}`);
  expect(ask(`{"type":"read","key":${b}}`)).toBe(isEqual ? 'read_ok' : 'error');
  expect(ask(`{"type":"cas","key":${a},"from":[${b}],"to":0}`)).toBe(isEqual ? 'cas_ok' : 'error');
});
