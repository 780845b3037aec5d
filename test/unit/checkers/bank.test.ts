// Balances that do not add up, one story per way.

import { describe, expect, test } from 'vitest';
import { type BankOptions, bankChecker } from '../../../checkers/bank.ts';
import type { Json } from '../../../src/base/json.ts';
import type { Op } from '../../../src/history/types.ts';

async function judge(reads: readonly Json[], options: BankOptions = {}) {
  const history = reads.map(
    (value, index): Op => ({ index, time: index, type: 'ok', process: 0, f: 'read', value }),
  );
  const budget = { timeMsMax: 1000, memoryBytesMax: 1e9, now: () => 0 };
  const result = await bankChecker(options).check(history, budget);
  return result.verdict === 'invalid' ? result.anomalies.map(({ kind }) => kind) : result.verdict;
}

const start = { a: 10, b: 0 };

describe('every read must show the whole bank at one moment', () => {
  test('money moves and none is made', async () => {
    expect(await judge([start, { a: 4, b: 6 }, { a: 0, b: 10 }])).toBe('valid');
  });

  test.each<[string, Json]>([
    ['wrong-total', { a: 4, b: 0 }],
    ['negative-balance', { a: 11, b: -1 }],
    ['unexpected-account', { a: 4, b: 6, c: 0 }],
    ['missing-account', { a: 10 }],
    ['no-balance', { a: 10, b: null }],
    ['malformed-read', [10, 0]],
  ])('%s', async (kind, read) => {
    expect(await judge([start, read])).toEqual([kind]);
  });

  test('a wrong total does not hide a negative balance', async () => {
    expect(await judge([start, { a: 4, b: -1 }])).toEqual(['wrong-total', 'negative-balance']);
  });

  test('fractions are added as decimals', async () => {
    const cents = { a: 0.3, b: 0 };
    expect(await judge([cents, { a: 0.1, b: 0.2 }])).toBe('valid');
    expect(await judge([cents, { a: 0.3, b: 1e-9 }])).toEqual(['wrong-total']);
  });

  test('a decimal that was imported as text is not a missing balance', async () => {
    const long = { a: '99999999999999999999e-19', b: 1e-19 };
    expect(await judge([long, start])).toBe('unknown');
    expect(await judge([long, start, { a: 4, b: 0 }])).toEqual(['wrong-total']);
  });

  test('a balance below zero where that is allowed', async () => {
    expect(await judge([start, { a: 11, b: -1 }], { allowNegative: true })).toBe('valid');
  });

  test('what is known of the bank counts for the first read as well', async () => {
    expect(await judge([{ a: 4, b: 0 }], { accounts: ['a', 'b'], total: 10 })).toEqual([
      'wrong-total',
    ]);
  });

  test('without a read nothing is known', async () => {
    expect(await judge([])).toBe('unknown');
  });
});

describe('a transfer is refused only where the account does not hold the amount', () => {
  type Kind = 'ok' | 'fail' | 'info';
  const transfer = (process: number, from: string, to: string, amount: number, type: Kind) => {
    const value = { from, to, amount, opening: 10 };
    const error = type === 'ok' ? {} : { error: { code: 'preconditionFailed', text: '' } };
    const base = { process, f: 'transfer', value };
    return [
      { ...base, type: 'invoke' as const },
      { ...base, type, ...error },
    ];
  };
  const read = (balances: Json) => [
    { process: 9, f: 'read', type: 'invoke' as const },
    { process: 9, f: 'read', type: 'ok' as const, value: balances },
  ];
  const kindsOf = async (...events: readonly Omit<Op, 'index' | 'time'>[][]) => {
    const history = events.flat().map((op, index): Op => ({ ...op, index, time: index }));
    const budget = { timeMsMax: 1000, memoryBytesMax: 1e9, now: () => 0 };
    const result = await bankChecker({ total: 20 }).check(history, budget);
    return result.verdict === 'invalid' ? result.anomalies.map(({ kind }) => kind) : result.verdict;
  };
  const end = read({ a: 13, b: 7 });

  test('which is known from what was moved', async () => {
    const moved = transfer(1, 'b', 'a', 3, 'ok');
    expect(await kindsOf(moved, transfer(2, 'a', 'b', 13, 'fail'), end)).toEqual([
      'refused-though-covered',
    ]);
    expect(await kindsOf(moved, transfer(2, 'a', 'b', 14, 'fail'), end)).toBe('valid');
    expect(await kindsOf(moved, transfer(2, 'b', 'a', 8, 'fail'), end)).toBe('valid');
  });

  test('and from what was read, but for what may still be taken away', async () => {
    const refused = transfer(2, 'a', 'b', 12, 'fail');
    expect(await kindsOf(end, refused)).toEqual(['refused-though-covered']);
    expect(await kindsOf(transfer(1, 'a', 'b', 2, 'info'), end, refused)).toBe('valid');
  });
});
