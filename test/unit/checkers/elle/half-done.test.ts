// Read-uncommitted of lists: only what completed transactions read tells in which order writes came
// that may be half done.

import { describe, expect, it } from 'vitest';
import { checkListAppend } from '../../../../checkers/elle/list-append.ts';
import type { Json } from '../../../../src/base/json.ts';
import { allAtOnce } from './transactions-of.ts';

const verdictOf = (...done: Parameters<typeof allAtOnce>[0]) =>
  checkListAppend(allAtOnce(done), { consistency: ['read-uncommitted'] }).verdict;

const ok = (...mops: Json[]) => ['ok', mops] as const;
const append = (value: number): Json => ['append', 'x', value];
const r = (...list: number[]): Json => ['r', 'x', list];

describe('writes that interleave, as lists show', () => {
  const first = [
    'ok',
    [
      ['append', 'x', 1],
      ['append', 'x', 3],
    ],
  ] as const;
  const second = ['append', 'x', 2] as const;

  it('are forbidden where a completed transaction saw them', () => {
    expect(verdictOf(first, ['ok', [second]], ['ok', [['r', 'x', [1, 2, 3]]]])).toBe('invalid');
  });

  it('are not proven by what an indeterminate transaction recorded', () => {
    const recorded = ['info', [second, ['r', 'x', [1, 2, 3]], ['append', 'y', 1]]] as const;
    expect(verdictOf(first, recorded, ['ok', [['r', 'y', [1]]]])).toBe('valid');
  });

  it('are seen around what only a failed transaction appended', () => {
    const failed = ['fail', [['append', 'x', 9]]] as const;
    const read = ['ok', [['r', 'x', [9, 1, 2, 3]]]] as const;
    expect(verdictOf(first, ['ok', [second]], failed, read)).toBe('invalid');
    expect(verdictOf(first, failed, ['ok', [['r', 'x', [1, 9, 3]]]])).toBe('valid');
  });
});

describe('an element that a failed transaction appended and another one, too', () => {
  const failed = ['fail', [append(1)]] as const;
  const interleaved = [ok(append(2), append(3)), ok(r(2, 1, 3))];

  it('leaves open whether writes interleaved, and says so', () => {
    const report = checkListAppend(allAtOnce([failed, ok(append(1)), ...interleaved]), {
      consistency: ['read-uncommitted'],
    });
    expect(report).toMatchObject({
      verdict: 'unknown',
      reason:
        'read-uncommitted: #0, which failed, and #1 both appended 1 to key x, and it is not known which append was read',
    });
    expect(verdictOf(ok(append(1)), ...interleaved)).toBe('invalid');
    expect(verdictOf(failed, ...interleaved)).toBe('valid');
  });

  it('may be read as often as both appended it', () => {
    const report = (...list: number[]) =>
      checkListAppend(allAtOnce([failed, ok(append(1)), ok(r(...list))]), {
        consistency: ['read-uncommitted'],
      });
    expect(report(1, 1).verdict).not.toBe('invalid');
    expect(report(1, 1, 1).anomalies.map(({ kind }) => kind)).toEqual(['duplicate-elements']);
  });

  it('is forbidden from read-committed on where it must be the failed one', () => {
    const history = allAtOnce([failed, ok(append(1)), ok(r(1, 1))]);
    const { anomalies } = checkListAppend(history, { consistency: ['read-committed'] });
    expect(anomalies.map(({ kind }) => kind)).toContain('G1a');
  });
});

describe('an indeterminate transaction', () => {
  const history = [ok(append(1), append(2), r(1, 3, 2)), ['info', [append(3)]]] as const;

  it('may have failed under read-uncommitted, although its write was read', () => {
    expect(verdictOf(...history)).toBe('valid');
  });

  it('may have failed where other elements repeat', () => {
    const repeating = [ok(append(1), append(2)), ok(append(2))];
    const reader = ok(append(3), r(2, 1, 2, 3, 6), append(5));
    expect(verdictOf(...repeating, reader, ['info', [append(6)]])).toBe('valid');
  });

  it('committed under read-committed', () => {
    const report = checkListAppend(allAtOnce(history), { consistency: ['read-committed'] });
    expect(report).toMatchObject({ verdict: 'invalid', not: ['read-committed'] });
    expect(report.anomalies).toMatchObject([{ kind: 'G1c', ops: [0, 1] }]);
  });

  it('does not hide a cycle of acknowledged transactions', () => {
    const others = [ok(append(1), append(2)), ok(append(4)), ok(r(1, 4, 3, 2))];
    expect(verdictOf(['info', [append(3)]], ...others)).toBe('invalid');
  });
});
