import { expect, test } from 'vitest';
import { readTransactions } from '../../../../checkers/elle/transactions.ts';
import { sessionChecks } from '../../../../checkers/sessions/index.ts';
import type { Json } from '../../../../src/base/json.ts';
import type { History, Op, OpType } from '../../../../src/history/types.ts';
import { drawsFrom } from '../../../support/isolation/draws.ts';
import { judgeByDefinition } from '../../../support/isolation/oracle.ts';
import { randomHistory } from '../../../support/isolation/random-history.ts';
import { smallHistory } from '../../../support/isolation/small-history.ts';
import { scaled } from '../../../support/tiers.ts';

function judge(history: History) {
  const table = readTransactions(history, 'rw-register');
  const check = sessionChecks['linearizable-keys']!;
  return check({ table, kind: 'rw-register', pulse: () => undefined });
}

type Event = readonly [type: OpType, process: number, value: Json];

function historyOf(...events: readonly Event[]): History {
  return events.map(
    ([type, process, value], index): Op => ({ index, time: index, type, process, f: 'txn', value }),
  );
}

const write: readonly Event[] = [
  ['invoke', 0, [['w', 'x', 1]]],
  ['ok', 0, [['w', 'x', 1]]],
];

test('a write that is complete is seen, in each key by itself', () => {
  const read = (x: Json): readonly Event[] => [
    ['invoke', 1, [['r', 'x', null]]],
    ['ok', 1, [['r', 'x', x]]],
  ];
  expect(judge(historyOf(...write, ...read(1)))).toEqual({ verdict: 'valid' });
  expect(judge(historyOf(...write, ...read(null)))).toMatchObject({
    verdict: 'invalid',
    kind: 'nonlinearizable',
    key: 'x',
    txns: [0, 1],
  });
});

test('it is what trying every order of each key says', () => {
  const verdicts = { valid: 0, invalid: 0, unknown: 0 };
  const runs = Number(process.env['ORACLE_RUNS'] ?? scaled(1_000));
  for (let seed = 0; seed < runs; seed += 1) {
    const history = randomHistory('rw-register', drawsFrom(seed));
    const { verdict } = judge(history);
    verdicts[verdict] += 1;
    if (verdict === 'unknown') continue;
    const truth = judgeByDefinition(smallHistory(history, 'rw-register'), ['linearizable-keys']);
    const expected = truth.get('linearizable-keys') === true ? 'valid' : 'invalid';
    expect({ history, verdict }).toEqual({ history, verdict: expected });
  }
  expect(verdicts.valid).toBeGreaterThan(runs / 10);
  expect(verdicts.invalid).toBeGreaterThan(runs / 10);
});
