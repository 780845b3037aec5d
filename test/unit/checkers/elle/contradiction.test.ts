// Where the order of versions is open: the fewest transactions that contradict each other, and why
// neither order of two writers fits.

import { expect, test } from 'vitest';
import { explained } from '../../../../checkers/elle/contradiction.ts';
import { pulseOf } from '../../../../checkers/elle/limit.ts';
import { checkListAppend } from '../../../../checkers/elle/list-append.ts';
import { MODELS } from '../../../../checkers/elle/model-table.ts';
import { checkRwRegister } from '../../../../checkers/elle/rw-register.ts';
import { readTransactions } from '../../../../checkers/elle/transactions.ts';
import { proofOf } from '../../../../checkers/elle/why/cases.ts';
import { factsOf } from '../../../../checkers/elle/why/facts.ts';
import { judgesOf } from '../../../../checkers/elle/why/judges.ts';
import { Parts, pairsOf } from '../../../../checkers/elle/why/part.ts';
import type { Json } from '../../../../src/base/json.ts';
import { drawsFrom } from '../../../support/isolation/draws.ts';
import { judgeByDefinition } from '../../../support/isolation/oracle.ts';
import { randomHistory } from '../../../support/isolation/random-history.ts';
import { smallHistory } from '../../../support/isolation/small-history.ts';
import { allAtOnce, oneAfterTheOther } from './transactions-of.ts';

const ok = (...mops: Json[]) => ['ok', mops] as const;

test('two blind writers, and a reader that saw half of each', () => {
  const history = allAtOnce([
    ok(['w', 'x', 1], ['w', 'y', 1]),
    ok(['w', 'z', 1]),
    ok(['w', 'x', 2], ['w', 'y', 2]),
    ok(['r', 'x', 1], ['r', 'y', 2], ['r', 'z', 1]),
  ]);
  const [anomaly] = checkRwRegister(history, { consistency: ['serializable'] }).anomalies;
  expect(anomaly?.summary).toBe(
    'No version order explains the reads of #0, #2 and #3 under serializable.',
  );
  expect(anomaly?.details).toMatchObject({
    explanation: [
      '#0 (process 0): w x 1, w y 1',
      '#2 (process 2): w x 2, w y 2',
      '#3 (process 3): r x 1, r y 2, r z 1',
      'If #0 wrote before #2, #3 should have read 2 in key x, not 1: #3 read 2 in key y, which #2 wrote.',
      'If #2 wrote before #0, #3 should have read 1 in key y, not 2: #3 read 1 in key x, which #0 wrote.',
    ],
  });
});

test('versions that each come before the other are explained by who saw them', () => {
  const done = [
    [
      ['w', 0, 1],
      ['w', 1, 1],
    ],
    [
      ['w', 0, 2],
      ['w', 1, 2],
    ],
    [
      ['r', 0, 1],
      ['r', 1, 2],
    ],
  ].flatMap((value, process) => [
    { type: 'invoke' as const, process, value },
    { type: 'ok' as const, process, value },
  ]);
  const history = done.map((op, index) => ({ ...op, index, time: index, f: 'txn' }));
  const assumed = { linearizableKeys: true, writesFollowReads: true };
  const [anomaly] = checkRwRegister(history, assumed).anomalies;
  expect(anomaly).toMatchObject({ kind: 'cyclic-versions', ops: [0, 2, 4] });
});

test('where one distinction is not enough, there is another one within it', () => {
  const history = allAtOnce([
    ok(['w', 'x', 1], ['r', 'y', null], ['w', 'z', 3]),
    ok(['r', 'x', 2], ['w', 'z', 1]),
    ok(['r', 'z', 1], ['r', 'x', 1], ['w', 'z', 2]),
    ok(['w', 'x', 2]),
  ]);
  const [anomaly] = checkRwRegister(history, { consistency: ['serializable'] }).anomalies;
  const { explanation } = anomaly!.details as { explanation: string[] };
  expect(explanation.slice(4)).toEqual([
    'If #1 wrote before #0, #2 should have read 3 in key z, not 1: #2 read 1 in key x, which #0 wrote.',
    'If #0 wrote before #1:',
    '  If #0 wrote before #3, #2 should have read 2 in key x, not 1: ' +
      '#1 read 2 in key x, which #3 wrote, and #2 read 1 in key z, which #1 wrote.',
    '  If #3 wrote before #0, #1 should have read 1 in key x, not 2.',
  ]);
});

test('a contradiction of many is told without a search for cases that goes on for minutes', () => {
  // A stale read: any of the many who wrote these values could explain it, had it written later.
  const history = oneAfterTheOther([
    ...Array.from({ length: 40 }, (_, i) => ok(['w', 'x', i % 2], ['w', 'y', i % 3])),
    ok(['r', 'x', 0], ['r', 'y', 0]),
  ]);
  const [anomaly] = checkRwRegister(history).anomalies;
  expect(anomaly).toMatchObject({ kind: 'no-version-order', details: { isSmallest: true } });
  expect(anomaly?.ops).toHaveLength(22);
});

test('to tell what is wrong does not take longer than to find it may take', () => {
  const history = allAtOnce([
    ok(['w', 'x', 1], ['w', 'y', 1]),
    ok(['w', 'x', 2], ['w', 'y', 2]),
    ok(['r', 'x', 1], ['r', 'y', 2]),
  ]);
  let now = 0;
  const pulse = pulseOf({ timeMsMax: 1_000, memoryBytesMax: 1e9, now: () => now });
  const table = readTransactions(history, 'rw-register');
  const judges = judgesOf({ table, kind: 'rw-register', pulse }, (part, how) =>
    checkRwRegister(part, how),
  );
  const tell = () =>
    explained(
      [
        {
          kind: 'no-version-order',
          summary: '',
          ops: [0, 1, 2],
          details: { model: 'serializable' },
        },
      ],
      ['serializable'],
      judges,
    )[0];
  expect(tell()?.details).toMatchObject({ isSmallest: true });
  now = 1_001;
  expect(tell()?.summary).toBe(
    'No version order explains the reads of #0, #1 and #2 under serializable ' +
      '(the smallest set found).',
  );
});

test.each([
  ['rw-register', 'serializable', 400],
  ['rw-register', 'consistent-view', 100],
  ['rw-register', 'strict-serializable', 250],
  ['list-append', 'monotonic-view', 250],
  ['list-append', 'prefix', 250],
  ['rw-register', 'causal-biswas-enea', 400],
  ['rw-register', 'monotonic-reads', 400],
  ['rw-register', 'pram', 250],
  ['list-append', 'read-atomic-biswas-enea', 250],
] as const)(
  'of %s under %s nothing can be taken out, and what is left is a contradiction',
  (kind, model, seeds) => {
    const check = kind === 'rw-register' ? checkRwRegister : checkListAppend;
    let count = 0;
    for (let seed = 1; seed <= seeds; seed += 1) {
      const history = randomHistory(kind, drawsFrom(seed));
      const { anomalies } = check(history, { consistency: [model] });
      const kinds = ['no-version-order', 'commit-order-cycle', model];
      const found = anomalies.find(({ kind: one }) => kinds.includes(one));
      if (found === undefined) continue;
      count += 1;
      const isContradiction = (ops: readonly number[]) =>
        judgeByDefinition(onlyOf(smallHistory(history, kind), ops), [model]).get(model) === false;
      expect([seed, isContradiction(found.ops)]).toEqual([seed, true]);
      for (const op of found.ops) {
        const fewer = found.ops.filter((other) => other !== op);
        expect([seed, op, isContradiction(fewer)]).toEqual([seed, op, false]);
      }
      const details = found.details as { explanation?: string[]; isSmallest: boolean };
      expect([seed, details.isSmallest]).toEqual([seed, true]);
      // Of lists with repeated elements no reason is told.
      if (kind === 'rw-register') {
        expect(details.explanation?.at(-1) ?? '').not.toContain('in every order of the writes');
      }
    }
    expect(count).toBeGreaterThan(3);
  },
);

test.each(['rw-register', 'list-append'] as const)(
  'what is explained of %s is wrong by definition',
  (kind) => {
    const models = [
      'cursor-stability',
      'monotonic-view',
      'read-atomic',
      'prefix',
      'snapshot-isolation',
      'update-serializable',
      'strict-serializable',
    ] as const;
    let count = 0;
    for (let seed = 1; seed <= 40; seed += 1) {
      const history = randomHistory(kind, drawsFrom(seed));
      const pairs = pairsOf(
        history,
        history.filter(({ type }) => type === 'invoke').map(({ index }) => index),
      );
      const facts = factsOf(new Parts(history, pairs, null).of(pairs), pairs, null);
      const refuted = models.filter((model) => proofOf(facts, MODELS[model]) !== undefined);
      count += refuted.length;
      const truth = judgeByDefinition(smallHistory(history, kind), refuted);
      expect([seed, refuted.filter((model) => truth.get(model))]).toEqual([seed, []]);
    }
    expect(count).toBeGreaterThan(20);
  },
);

/**
 * Some transactions alone. What they read from others says nothing then, nor does a value that one
 * of the others wrote as well; of lists the others' elements are left out.
 */
function onlyOf(
  history: ReturnType<typeof smallHistory>,
  ops: readonly number[],
): ReturnType<typeof smallHistory> {
  const isLeft = ({ invoked }: { invoked: number }) => ops.includes(invoked);
  const written = (key: number, value: string, txns: typeof history.transactions) =>
    txns.flatMap(({ operations }) =>
      operations.filter((op) => op.writes && op.key === key && op.value === value),
    ).length;
  const isKnown = (key: number, value: string) => {
    const count = written(key, value, history.transactions.filter(isLeft));
    return count > 0 && count === written(key, value, history.transactions);
  };
  const transactions = history.transactions.filter(isLeft).map((txn) => ({
    ...txn,
    operations: txn.operations.flatMap((op) => {
      if (op.writes || op.value === '') return [op];
      if (history.kind === 'rw-register') return isKnown(op.key, op.value) ? [op] : [];
      return [{ ...op, value: [...op.value].filter((each) => isKnown(op.key, each)).join('') }];
    }),
  }));
  return { ...history, transactions };
}
