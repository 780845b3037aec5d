import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { readTransactions } from '../../../../checkers/elle/transactions.ts';
import { sessionChecks } from '../../../../checkers/sessions/index.ts';
import type { History } from '../../../../src/history/types.ts';
import { scaled } from '../../../support/tiers.ts';
import { type Guarantee, keeps, worldOf } from './definitions.ts';
import { sessionHistories } from './histories.ts';

const guarantees: readonly Guarantee[] = [
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  'writes-follow-reads',
  'pram',
];

/** Transactions in the order of their completion: `a: w x 1, r y nil`, where `a` is the session. */
function historyOf(...lines: readonly string[]): History {
  return lines.map((line, index) => {
    const [session, mops] = line.split(': ') as [string, string];
    const value = mops.split(', ').map((mop) => {
      const [f, key, written] = mop.split(' ') as [string, string, string];
      return [f, key, written === 'nil' ? null : Number(written)];
    });
    const process = session.charCodeAt(0) - 'a'.charCodeAt(0);
    return { index, time: index, type: 'ok', process, f: 'txn', value };
  });
}

function judge(history: History, guarantee: Guarantee) {
  const table = readTransactions(history, 'rw-register');
  return sessionChecks[guarantee]!({ table, kind: 'rw-register', pulse: () => undefined });
}

/** Which guarantees a history breaks. */
function broken(...lines: readonly string[]): readonly Guarantee[] {
  return guarantees.filter((one) => judge(historyOf(...lines), one).verdict === 'invalid');
}

describe('session guarantees', () => {
  test('whoever wrote reads that, or what came later', () => {
    expect(broken('a: w x 1', 'a: r x 1')).toEqual([]);
    expect(broken('a: w x 1', 'a: r x nil')).toEqual(['read-your-writes', 'pram']);
    expect(broken('a: w x 1, r x nil')).toEqual(['read-your-writes', 'pram']);
  });

  test('whoever read something reads nothing older afterwards', () => {
    expect(broken('a: w x 1', 'b: r x nil', 'b: r x 1')).toEqual([]);
    expect(broken('a: w x 1', 'b: r x 1', 'b: r x nil')).toEqual(['monotonic-reads', 'pram']);
    expect(broken('a: w x 1', 'b: r x 1, r x nil')).toEqual(['monotonic-reads', 'pram']);
  });

  test('whoever sees a write sees what its session wrote before', () => {
    expect(broken('a: w x 1', 'a: w y 1', 'b: r x 1, r y nil')).toEqual([]);
    const later = broken('a: w x 1', 'a: w y 1', 'b: r y 1, r x nil');
    expect(later).toEqual(['monotonic-writes', 'pram']);
  });

  test('whoever sees a write sees what its session had read before', () => {
    const writes = ['a: w x 1', 'b: r x 1', 'b: w y 1'];
    expect(broken(...writes, 'c: r y 1, r x 1')).toEqual([]);
    expect(broken(...writes, 'c: r y 1, r x nil')).toEqual(['writes-follow-reads']);
  });

  test('pram is more than its three parts by themselves', () => {
    const history = ['a: w x 1', 'a: w y 1', 'b: r y 1', 'b: r x nil'];
    expect(broken(...history)).toEqual(['pram']);
  });

  test('two sessions that each see the other write last have no order of versions', () => {
    const history = historyOf('a: w x 1', 'b: w x 2', 'a: r x 2', 'b: r x 1');
    expect(judge(history, 'read-your-writes')).toMatchObject({
      verdict: 'invalid',
      kind: 'read-your-writes',
      key: 'x',
      txns: [0, 1, 2, 3],
    });
  });

  test('it is said through whom a session had to know of what it missed', () => {
    const missed = historyOf('a: w x 1', 'a: w y 1', 'b: r y 1, r x nil');
    expect(judge(missed, 'monotonic-writes')).toMatchObject({
      summary:
        '#2 read the initial state of key x, although #0 had written it and must have been visible: ' +
        'process 0 did #0 before #1, and #2 read key y from #1.',
      txns: [0, 1, 2],
    });
    const crossed = historyOf('a: w x 1', 'b: w x 2', 'a: r x 2', 'b: r x 1');
    const reasons = [
      '#0 wrote before #1, because #0 must have been visible to #2 (process 0 did #0 before #2), which read the value that #1 wrote.',
      '#1 wrote before #0, because #1 must have been visible to #3 (process 1 did #1 before #3), which read the value that #0 wrote.',
    ];
    expect(judge(crossed, 'read-your-writes')).toMatchObject({
      details: { explanation: expect.arrayContaining(reasons) },
    });
  });

  test.each(guarantees)('%s is what trying every order says', async (guarantee) => {
    const verdicts = { valid: 0, invalid: 0, unknown: 0 };
    await fc.assert(
      fc.property(sessionHistories, (history) => {
        const { verdict } = judge(history, guarantee);
        verdicts[verdict] += 1;
        if (verdict === 'unknown') return;
        const world = worldOf(history);
        expect(verdict).toBe(world !== null && keeps(world, guarantee) ? 'valid' : 'invalid');
      }),
      { numRuns: Number(process.env['ORACLE_RUNS'] ?? scaled(1_000, 500)), seed: 1 },
    );
    expect(verdicts.valid).toBeGreaterThan(scaled(30, 15));
    expect(verdicts.invalid).toBeGreaterThan(scaled(30, 15));
  });
});
