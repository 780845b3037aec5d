import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Json } from '../../../../src/base/json.ts';
import { copyJson } from '../../../../src/runtime/sim/copy-json.ts';
import { MessageShapeError } from '../../../../src/runtime/sim/errors.ts';

test('a copy is what a trip over the wire as JSON gives', async () => {
  const values = fc.jsonValue({ noUnicodeString: false } as object) as fc.Arbitrary<Json>;
  await fc.assert(
    fc.property(values, (value) => {
      const copied = copyJson(value);
      expect(copied).toEqual(JSON.parse(JSON.stringify(value)));
    }),
  );
});

test('members that JSON has no word for vanish or become null, as JSON does it', () => {
  const value = { a: undefined, b: Number.NaN, c: [undefined, () => 1], d: () => 1, e: -0 };
  expect(copyJson(value as unknown as Json)).toStrictEqual(JSON.parse(JSON.stringify(value)));
});

test('the copy shares nothing with the original', () => {
  const value = { list: [{ deep: [1] }] };
  const copied = copyJson(value);
  value.list[0]?.deep.push(2);
  expect(copied).toEqual({ list: [{ deep: [1] }] });
});

test('what is not JSON is refused', () => {
  const cycle: Record<string, unknown> = {};
  cycle['self'] = cycle;
  for (const value of [cycle, { map: new Map() }, { big: 1n }]) {
    expect(() => copyJson(value as unknown as Json)).toThrow(MessageShapeError);
  }
});

/** Often enough for a shape to get its own function. */
function often(make: (turn: number) => object): void {
  for (let turn = 0; turn < 100; turn++) {
    const value = make(turn) as Json;
    const [copied, expected] = [copyJson(value), JSON.parse(JSON.stringify(value))];
    expect(copied).toStrictEqual(expected);
    expect(JSON.stringify(copied)).toBe(JSON.stringify(expected));
  }
}

test('a shape that comes often is copied as any other, whatever its members are', () => {
  const members = [1, -0, 0.5, 2 ** 40, Number.NaN, 'a', null, true, undefined, () => 1, [{}]];
  often((turn) => ({ first: members[turn % members.length], second: members[turn % 7] }));
  const inner = { first: 1, second: 2 };
  expect(copyJson({ first: inner, second: 1 }).first).not.toBe(inner);
  class Pair {
    first = 1;
    second = 2;
  }
  for (const value of [new Pair(), { first: 1n, second: 2 }]) {
    expect(() => copyJson(value as unknown as Json)).toThrow(MessageShapeError);
  }
});

test.each(['"]; throw 1; //', '\\', '\n\u2028', '', '7', '__proto__', 'toString'])(
  'a member may be named %j, however often',
  (name) => often((turn) => Object.fromEntries([[name, { turn }]])),
);

test('tables with ever new names, and long ones, are copied too', () => {
  often((turn) => ({ table: true, [`key ${turn}`]: turn }));
  often(() => Object.fromEntries(Array.from({ length: 40 }, (_, key) => [`k${key}`, key])));
});
