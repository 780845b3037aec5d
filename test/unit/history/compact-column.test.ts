// A compact column returns exactly the numbers that it was given.

import { expect, it } from 'vitest';
import { CompactColumn } from '../../../src/history/packed/compact-column.ts';

it.each([0, 0.5, 255, 256, 65_535, 65_536, 2 ** 32 - 1, 2 ** 32, 2 ** 60])(
  'keeps pages whose values differ by %d',
  (range) => {
    const values = [0, -7, 2 ** 52].flatMap((base) =>
      Array.from({ length: 9000 }, (_, row) => (row % 3 === 0 ? base + range : base)),
    );
    const column = new CompactColumn();
    for (const value of values) column.push(value);
    expect(values.findIndex((value, row) => column.get(row) !== value)).toBe(-1);
  },
);
