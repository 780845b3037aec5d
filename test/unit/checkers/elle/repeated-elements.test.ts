// Lists to which a value was appended several times: a read's length says which version it is.

import { describe, expect, test } from 'vitest';
import { checkListAppend } from '../../../../checkers/elle/list-append.ts';
import type { Json } from '../../../../src/base/json.ts';
import { allAtOnce, oneAfterTheOther } from './transactions-of.ts';

const ok = (...mops: Json[]) => ['ok', mops] as const;
const append = (key: string, value: number): Json => ['append', key, value];
const r = (key: string, list: Json): Json => ['r', key, list];

describe('a value that was appended twice', () => {
  test('is whose it must be: nothing comes between two appends of one transaction', () => {
    const writers = [ok(append('x', 1), append('x', 2)), ok(append('x', 1), append('y', 5))];
    const report = (list: Json, other: Json) =>
      checkListAppend(allAtOnce([...writers, ok(r('x', list), r('y', other))])).verdict;
    expect(report([1, 1, 2], [5])).toBe('valid');
    expect(report([1, 2], null)).toBe('valid');
    expect(report([1, 2], [5])).toBe('invalid');
    expect(report([1, 1, 2], null)).toBe('invalid');
  });

  test('refutes a model only if it does whoever appended it', () => {
    const writers = [ok(append('x', 1), append('y', 1)), ok(append('x', 1), append('z', 1))];
    const report = (...reads: Json[]) => checkListAppend(allAtOnce([...writers, ok(...reads)]));
    expect(report(r('x', [1]), r('y', [1]), r('z', null)).verdict).toBe('valid');
    expect(report(r('x', [1]), r('y', null), r('z', [1])).verdict).toBe('valid');
    const { verdict, anomalies } = report(r('x', [1]), r('y', null), r('z', null));
    expect(verdict).toBe('invalid');
    expect(anomalies[0]?.ops).toEqual([0, 1, 2]);
  });

  test('must be there as often as it was read', () => {
    const report = checkListAppend(
      oneAfterTheOther([ok(append('x', 1)), ok(append('x', 1)), ok(r('x', [1, 1, 1]))]),
    );
    expect(report.anomalies.map(({ kind }) => kind)).toContain('duplicate-elements');
  });

  test('leaves a model open where there are too many ways, and says so', () => {
    // Everybody appends the same to both keys, and no order of them fits both lists.
    const writers = Array.from({ length: 8 }, () => ok(append('x', 1), append('y', 1)));
    const ones = (length: number): Json => Array.from({ length }, () => 1);
    const reader = ok(r('x', ones(8)), r('y', ones(7)));
    const report = checkListAppend(allAtOnce([...writers, reader]));
    expect(report.verdict === 'unknown' && report.reason).toContain(
      'elements that were appended more than once (15)',
    );
  });
});

test('what an indeterminate transaction read counts once somebody saw its append', () => {
  const reader = ['info', [r('x', [1]), append('y', 1)]] as const;
  const writer = ok(append('x', 1), append('x', 2));
  expect(checkListAppend(allAtOnce([writer, reader])).verdict).toBe('valid');
  const seen = checkListAppend(allAtOnce([writer, reader, ok(r('y', [1]))]));
  expect(seen.anomalies.map(({ kind }) => kind)).toContain('G1b');
});

test.each([false, true])(
  'one assignment of writers refutes no model (everyModel: %s)',
  (everyModel) => {
    const writers = [ok(append('x', 1), append('y', 1)), ok(append('x', 1), append('z', 1))];
    for (const [seen, missed] of [
      ['y', 'z'],
      ['z', 'y'],
    ] as const) {
      const history = allAtOnce([...writers, ok(r('x', [1]), r(seen, [1]), r(missed, null))]);
      const report = checkListAppend(history, { consistency: ['read-committed'], everyModel });
      expect(report.refuted).toEqual([]);
    }
  },
);
