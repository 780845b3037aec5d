import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { readTransactions } from '../../../../checkers/elle/transactions.ts';
import { sessionChecks } from '../../../../checkers/sessions/index.ts';
import { checkSessionIsolation } from '../../../../checkers/sessions/session-isolation.ts';
import type { Json } from '../../../../src/base/json.ts';
import { createRandom } from '../../../../src/base/random.ts';
import type { Op } from '../../../../src/history/types.ts';
import { scaled } from '../../../support/tiers.ts';
import { hasCommitOrder, worldOf } from './definitions.ts';
import { sessionHistories } from './histories.ts';

describe('commit orders of Biswas and Enea', () => {
  test.each(['read-committed', 'read-atomic', 'causal'] as const)(
    '%s is what trying every order says',
    async (model) => {
      const verdicts = { valid: 0, invalid: 0, unknown: 0 };
      await fc.assert(
        fc.property(sessionHistories, (history) => {
          const world = worldOf(history);
          const holds = world !== null && hasCommitOrder(world, model);
          const { verdict } = checkSessionIsolation(history, model);
          verdicts[verdict] += 1;
          if (history.every(({ type }) => type !== 'ok')) {
            expect(verdict).toBe('unknown');
            return;
          }
          expect(verdict).toBe(holds ? 'valid' : 'invalid');
        }),
        { numRuns: Number(process.env['ORACLE_RUNS'] ?? scaled(500)), seed: 1 },
      );
      expect(verdicts.valid).toBeGreaterThan(scaled(100));
      expect(verdicts.invalid).toBeGreaterThan(scaled(100));
    },
  );
});

function completed(transactions: readonly (readonly [process: number, value: Json])[]): Op[] {
  return transactions.map(([process, value], index) => ({
    index,
    time: index,
    type: 'ok',
    process,
    f: 'txn',
    value,
  }));
}

describe('transactions with so many reads that they are looked up by key', () => {
  const reads = (key: string, value: Json): Json[] => new Array(200).fill(['r', key, value]);

  test.each(['read-committed', 'read-atomic'] as const)('%s keeps their reads apart', (model) => {
    const writer = [
      0,
      [
        ['w', 'x', 1],
        ['w', 'y', 1],
      ],
    ] as const;
    const valid = completed([writer, [1, reads('x', 1)], [2, reads('x', null)]]);
    expect(checkSessionIsolation(valid, model).verdict).toBe('valid');
    const fractured = completed([
      writer,
      [1, reads('x', null)],
      [2, [...reads('y', 1), ['r', 'x', null]]],
    ]);
    expect(checkSessionIsolation(fractured, model).verdict).toBe('invalid');
  });

  test.each(['read-committed', 'read-atomic'] as const)('%s ignores repetitions', async (model) => {
    for (const history of await fc.sample(sessionHistories, { numRuns: scaled(800), seed: 1 })) {
      const repeated = history.map((op) => {
        if (!Array.isArray(op.value)) return op;
        const value = op.value.flatMap((mop) => new Array(mop[0] === 'r' ? 140 : 1).fill(mop));
        return { ...op, value };
      });
      expect(decide(repeated, model).verdict).toBe(decide(history, model).verdict);
    }
  });
});

/** The decision before its witness is shrunk. */
function decide(history: readonly Op[], model: 'read-committed' | 'read-atomic' | 'causal') {
  const table = readTransactions(history, 'rw-register');
  return sessionChecks[`${model}-biswas-enea`]!({
    table,
    kind: 'rw-register',
    pulse: () => undefined,
  });
}

test.each([
  [
    'read-committed',
    [
      ['r', 'y', 2000],
      ['r', 'x', 5],
    ],
  ],
  [
    'read-atomic',
    [
      ['r', 'x', 5],
      ['r', 'y', 2000],
    ],
  ],
  [
    'causal',
    [
      ['r', 'y', 2000],
      ['r', 'x', 5],
    ],
  ],
  [
    'causal',
    [
      ['r', 'y', 2000],
      ['r', 'only 5', null],
    ],
  ],
] as const)('%s has a short witness for the distant reads %j', (model, stale) => {
  const random = createRandom(1);
  const updates = Array.from({ length: 2000 }, (_, last): [number, Json] => {
    const writes = ['x', 'y', `only ${last + 1}`].map((key) => ['w', key, last + 1]);
    return [random.int(10), [['r', 'x', last || null], ...writes]];
  });
  const decision = decide(completed([...updates, [10, stale]]), model);
  expect(decision.verdict === 'invalid' ? decision.txns.length : NaN).toBeLessThanOrEqual(5);
});
