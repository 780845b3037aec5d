// What the assumptions of a model prove, they prove against that model only.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  checkRegisterModels,
  impliedAssumptions,
} from '../../../../checkers/elle/register-soundness.ts';
import type { Json } from '../../../../src/base/json.ts';
import type { History } from '../../../../src/history/types.ts';
import { scaled } from '../../../support/tiers.ts';
import { hasSerialOrder } from './serial-orders.ts';
import { smallHistories } from './small-histories.ts';

test.each([
  ['strict-serializable', { writes: true, sequential: false, linearizable: true }],
  ['strong-session-serializable', { writes: true, sequential: true, linearizable: false }],
  ['snapshot-isolation', { writes: true, sequential: false, linearizable: false }],
  ['PL-2', { writes: true, sequential: false, linearizable: false }],
  ['read-uncommitted', { writes: false, sequential: false, linearizable: false }],
])('%s implies', (model, { writes, sequential, linearizable }) => {
  expect(impliedAssumptions([model])).toEqual({
    writesFollowReads: writes,
    sequentialKeys: sequential,
    linearizableKeys: linearizable,
  });
});

/** Transactions one after the other, each by a process of its own. */
function inTurn(...values: Json[]): History {
  return values.flatMap((value, process) =>
    (['invoke', 'ok'] as const).map((type, half) => ({
      index: 2 * process + half,
      time: 0,
      type,
      process,
      f: 'txn',
      value,
    })),
  );
}

test.each([false, true])(
  'write skew by real time leaves serializability standing',
  (everyModel) => {
    const events = inTurn(
      [['w', 'x', 1]],
      [['w', 'y', 1]],
      [
        ['r', 'x', 1],
        ['w', 'y', 2],
      ],
      [
        ['r', 'y', 1],
        ['w', 'x', 2],
      ],
    );
    // The last two transactions overlap.
    const history = [0, 1, 2, 3, 4, 6, 5, 7].map((at, index) => ({ ...events[at], index }));
    expect(checkRegisterModels(history, { consistency: ['serializable'] }).verdict).toBe('valid');
    const report = checkRegisterModels(history, {
      consistency: ['strong-snapshot-isolation'],
      everyModel,
    });
    expect(report).toMatchObject({
      verdict: 'valid',
      not: ['strict-serializable'],
      counts: { 'G2-item': 1 },
    });
    expect(report.mayHold).toContain('serializable');
    expect(report.strongest).toContain('strong-snapshot-isolation');
  },
);

test('a stale read rules out strict serializability, and nothing that allows it', () => {
  const history = inTurn([['w', 'x', 1]], [['w', 'x', 2]], [['r', 'x', 1]]);
  const report = checkRegisterModels(history);
  expect(Object.keys(report.anomalies[0].details)).toEqual([
    'values',
    'sources',
    'model',
    'explanation',
  ]);
  expect([report.verdict, report.not, report.alsoNot]).toEqual([
    'invalid',
    ['strict-serializable'],
    [],
  ]);
  expect(report.mayHold).toContain('serializable');
});

test('what strict serializability implies is not told beside it', () => {
  const report = checkRegisterModels(inTurn([['w', 'x', 1]], [['r', 'x', 1]]), {
    everyModel: true,
  });
  expect(report.strongest).toEqual(['strict-serializable']);
});

test('the weakest refuted models are told whatever refuted them, and are not said to hold', () => {
  const half = inTurn(
    [
      ['w', 'x', 1],
      ['w', 'y', 1],
    ],
    [
      ['r', 'x', 1],
      ['r', 'y', null],
    ],
  );
  const { refuted, mayHold } = checkRegisterModels(half, { everyModel: true });
  expect(refuted).toEqual([
    'monotonic-view',
    'monotonic-snapshot-read',
    'monotonic-atomic-view',
    'read-committed-biswas-enea',
    'linearizable-keys',
  ]);
  expect(mayHold).not.toContain('read-atomic');
});

test('a read of what nobody wrote rules out everything, whatever was assumed', () => {
  const report = checkRegisterModels(inTurn([['w', 'x', 1]], [['r', 'x', 7]]));
  expect(report.not).toContain('read-uncommitted');
});

test('models that are ruled out have no serial order', async () => {
  const ruledOut = { serializable: 0, strict: 0 };
  await fc.assert(
    fc.property(smallHistories('rw-register'), (history) => {
      const { not, alsoNot } = checkRegisterModels(history);
      const out = [...not, ...alsoNot];
      if (out.includes('serializable')) {
        ruledOut.serializable += 1;
        expect(hasSerialOrder(history, 'rw-register', false)).toBe(false);
      }
      if (out.includes('strict-serializable')) {
        ruledOut.strict += 1;
        expect(hasSerialOrder(history, 'rw-register', true)).toBe(false);
      }
    }),
    { numRuns: scaled(3000, 1000) },
  );
  expect(ruledOut.serializable).toBeGreaterThan(scaled(100, 33));
  expect(ruledOut.strict).toBeGreaterThan(ruledOut.serializable);
});
