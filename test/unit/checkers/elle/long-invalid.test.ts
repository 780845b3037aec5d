// Invalid histories: small and true witnesses, bounded work, and one budget.

import { describe, expect, test } from 'vitest';
import { excerpt, transactionsOf, withSources } from '../../../../checkers/elle/excerpt.ts';
import { checkListAppend } from '../../../../checkers/elle/list-append.ts';
import { modelNames } from '../../../../checkers/elle/models.ts';
import { checkRegisterModels } from '../../../../checkers/elle/register-soundness.ts';
import { staleReadChain } from '../../../../checkers/elle/register-suspects.ts';
import { readTransactions, repeatedValue } from '../../../../checkers/elle/transactions.ts';
import { showsInExcerpts } from '../../../../checkers/elle/verdicts.ts';
import type { Json } from '../../../../src/base/json.ts';
import { createRandom } from '../../../../src/base/random.ts';
import { PackedHistory } from '../../../../src/history/packed/packed-history.ts';
import type { History } from '../../../../src/history/types.ts';
import { drawsFrom } from '../../../support/isolation/draws.ts';
import { longHistory, PLANTED } from '../../../support/isolation/long-history.ts';
import { judgeByDefinition } from '../../../support/isolation/oracle.ts';
import { randomHistory } from '../../../support/isolation/random-history.ts';
import { smallHistory } from '../../../support/isolation/small-history.ts';
import { scaled, scaledRows } from '../../../support/tiers.ts';

/** A budget whose clock counts how often it is read, which is a measure of work. */
function countingBudget(timeMsMax: number) {
  let polls = 0;
  return { timeMsMax, memoryBytesMax: 2 ** 30, now: () => polls++ };
}

function oneSession(txns: readonly Json[]): History {
  return txns
    .flatMap((value) => (['invoke', 'ok'] as const).map((type) => ({ type, value })))
    .map((event, index) => ({ ...event, index, time: index, process: 0, f: 'txn' }));
}

const upTo = (length: number): number[] => Array.from({ length }, (_, i) => i + 1);

describe.each([250, 2_500])('a read that is %i writes stale', (count) => {
  const models = ['strict-serializable', 'strong-session-serializable'];

  test.each(models)('of a register names the write, a later one and the read: %s', (model) => {
    const history = oneSession([...upTo(count).map((v) => [['w', 'x', v]]), [['r', 'x', 1]]]);
    const { anomalies } = checkRegisterModels(history, { consistency: [model] });
    expect(anomalies).toMatchObject([{ ops: [0, 2, 2 * count], details: { values: [1, 2] } }]);
  });

  test.each([...models, 'serializable'])(
    'of a list names a missed append and the read: %s',
    (model) => {
      const history = oneSession([
        ...upTo(count).map((v) => [
          ['append', 'x', v],
          ['append', `y${v}`, 1],
        ]),
        [
          ['r', 'x', [1]],
          ['r', `y${count}`, [1]],
        ],
        [['r', 'x', upTo(count)]],
      ]);
      const [anomaly] = checkListAppend(history, { consistency: [model] }).anomalies;
      expect(anomaly?.details).toMatchObject({
        cycle: [2 * count - 2, 2 * count],
        steps: [{ relation: 'wr' }, { relation: 'rw', key: 'x', value: [1], nextValue: count }],
      });
    },
  );

  test('skips the transactions of a session between the write and the read', () => {
    const history = oneSession([...upTo(count).map((key) => [['append', key, 1]]), [['r', 1, []]]]);
    const { anomalies } = checkListAppend(history, { consistency: ['sequential'] });
    expect(anomalies).toMatchObject([{ kind: 'G-single-item-process', ops: [0, 2 * count] }]);
  });
});

test('a chain of reads shows a stale read without real time', () => {
  const txns: Json[] = [
    [
      ['w', 'x', 1],
      ['w', 'y', 1],
    ],
    [
      ['r', 'y', 1],
      ['w', 'x', 2],
      ['w', 'z', 1],
    ],
    [['w', 'x', 3]],
    [
      ['r', 'x', 1],
      ['r', 'z', 1],
    ],
    [['r', 'x', 1]],
  ];
  const table = readTransactions(oneSession(txns), 'rw-register');
  expect([staleReadChain(table, 3), staleReadChain(table, 4)]).toEqual([[3, 1, 0], []]);
});

describe.each([
  ['rw-register', checkRegisterModels],
  ['list-append', checkListAppend],
] as const)('%s', (kind, check) => {
  test.each(scaledRows(PLANTED))('%s gets a true witness with little work', (anomaly) => {
    const plan = { kind, anomaly, transactions: 2_100, isPlantedAt: (at: number) => at === 2_000 };
    const history = PackedHistory.of(longHistory(plan));
    history.toArray = () => expect.unreachable('all events were built');
    const budget = countingBudget(Infinity);
    const report = check(history, { everyModel: true, budget });
    expect(budget.now()).toBeLessThan(500);
    const { ops } = report.anomalies[0]!;
    // Lists prove a stale snapshot without real time. That cycle has one step for each generation of
    // keys between the old read and the new ones, and a read that proves the order of each step.
    const spansKeys = kind === 'list-append' && anomaly === 'stale-snapshot';
    expect(ops.length).toBeLessThanOrEqual(spansKeys ? 14 : 4);
    const table = readTransactions(history, kind);
    const witness = excerpt(table, withSources(table, transactionsOf(table, ops)));
    expect(check(witness).verdict).toBe('invalid');
    const isCommitted = anomaly !== 'aborted-read' && anomaly !== 'circular-flow';
    expect(report.standings).toContainEqual(
      expect.objectContaining({
        model: 'read-committed',
        standing: isCommitted ? 'holds' : 'refuted',
      }),
    );
  });

  test('the history violates by definition every model that an excerpt violates', () => {
    let violations = 0;
    for (let seed = 1; seed <= scaled(800); seed += 1) {
      const history = randomHistory(kind, drawsFrom(seed));
      const table = readTransactions(history, kind);
      if (repeatedValue(table) !== undefined) continue;
      const random = createRandom(seed);
      const part = excerpt(
        table,
        [...table.outcome.keys()].filter(() => random.chance(3, 4)),
      );
      const { standings } = check(part, { everyModel: true });
      const refuted = modelNames.filter(
        (model, i) => showsInExcerpts(model) && standings[i]?.standing === 'refuted',
      );
      const truth = judgeByDefinition(smallHistory(history, kind), refuted);
      expect(
        refuted.filter((model) => truth.get(model)),
        `seed ${seed}`,
      ).toEqual([]);
      violations += refuted.length;
    }
    expect(violations).toBeGreaterThan(0);
  });

  test.each(['aborted-read', 'fractured-read', 'write-skew'] as const)(
    'wherever the budget ends, %s stays a violation once it is found',
    (anomaly) => {
      const history = longHistory({
        kind,
        anomaly,
        transactions: 30,
        isPlantedAt: (at) => at % 10 === 0,
      });
      const full = check(history, { everyModel: true }).standings;
      const verdicts = [0, ...upTo(10), 20, 40].map((polls) => {
        const budget = countingBudget(polls);
        const { verdict, standings } = check(history, { everyModel: true, budget });
        expect(budget.now()).toBeLessThanOrEqual(polls + 2);
        standings.forEach(({ standing }, i) => {
          expect([full[i]!.standing, 'undecided']).toContain(standing);
        });
        return verdict;
      });
      expect(verdicts.join()).toMatch(/^(unknown,){1,9}(invalid,?)+$/);
    },
  );
});
